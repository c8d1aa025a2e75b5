// Decides whether a known image has a tag. It judges the form of the tag, so that future releases exist too.
import type { TagRule } from './image-definition.ts';

/**
 * Base systems and release stages that occur in the tags of most images: `1.27-alpine3.20`, `16-bookworm`, `8.0.0-rc1`.
 */
const COMMON_WORD =
  /^(?:alpine|slim|debian|ubuntu|ubi|oraclelinux|windowsservercore|nanoserver|ltsc|sac|(?:old){0,2}stable|unstable|testing|sid|wheezy|jessie|stretch|buster|bullseye|bookworm|trixie|forky|precise|trusty|xenial|bionic|focal|jammy|noble|resolute|alpha|beta|rc|[mM]|dev|ea|lts|onbuild|preview|p)(?:\.?\d[\d.]*)?$/;
const VERSION = /^(v?)(\d+(?:\.\d+)*)(?:(?:_?rc|a|b|beta|alpha)\d*)?$/;
const MAX_MAJOR_AHEAD = 3;
const MAX_MINOR_AHEAD = 20;
/** Kubernetes supports a minor release for about 15 patch releases. */
const MAX_PATCH = 20;
/** The newest major version of projects that only raise the minor one: nginx 1.31, Python 3.14. */
const MAX_LASTING_MAJOR = 3;

export function hasTag(rule: TagRule, tag: string): boolean {
  if (rule.exact !== undefined) return rule.exact.includes(tag);
  const [first = '', ...rest] = tag.split('-');
  if (rule.onlyReleases === true && !(Number(/^v?\d+\.\d+\.(\d+)$/.exec(first)?.[1]) <= MAX_PATCH)) return false;
  const isWord = (part: string): boolean => tag !== '' && (rule.words.includes(part) || COMMON_WORD.test(part));
  const startsWell = first === 'latest' || isWord(first) || rule.newest.some((newest) => isRelease(first, newest));
  return startsWell && rest.every((part) => isWord(part) || /^\d[\d.]*$/.test(part));
}

/**
 * Accepts versions somewhat newer than `newest`. A version far ahead, such as `1.161` for `1.16.1`, is a typing error.
 */
function isRelease(text: string, newest: string): boolean {
  const [, prefix, numbers = ''] = VERSION.exec(text) ?? [];
  const [, newestPrefix, newestNumbers = ''] = VERSION.exec(newest) ?? [];
  if (prefix === undefined || prefix !== newestPrefix) return false;
  const [major = 0, minor = 0] = numbers.split('.').map(Number);
  const [newestMajor = 0, newestMinor = 0] = newestNumbers.split('.').map(Number);
  const isLasting = newestMajor <= MAX_LASTING_MAJOR && newestMinor >= 10;
  if (
    major > newestMajor + (isLasting ? 0 : MAX_MAJOR_AHEAD) ||
    numbers.split('.').length > Math.max(3, newestNumbers.split('.').length)
  )
    return false;
  return major !== newestMajor || minor <= newestMinor + MAX_MINOR_AHEAD;
}
