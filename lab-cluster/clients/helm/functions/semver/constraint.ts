// Reads ranges of versions, such as `>=1.19-0 <2 || ^3.x`. Models Masterminds/semver 3.
import { quoted } from '../../../go-template/strings.ts';
import { compareVersions, parseVersion, SUFFIXES, type Version } from './version.ts';

export type Constraint = (version: Version) => boolean;

interface Bound {
  readonly operator: string;
  /** With 0 for the parts that are missing or wildcards. */
  readonly version: Version;
  /** How many of major, minor and patch are numbers. */
  readonly given: number;
}

const PATTERN = String.raw`v?([\dxX*]+)(?:\.([\dxX*]+))?(?:\.([\dxX*]+))?${SUFFIXES}`;
const BOUND = new RegExp(String.raw`(!=|>=|=>|<=|=<|~>|[=><~^]|)\s*${PATTERN}(?:\s*,\s*(?=.)|\s+|$)`, 'y');
const MAX_LENGTH = 512;

/**
 * Returns the test, or the library's error. A prerelease passes only alternatives that name a prerelease, as `>=1.19-0`
 * does.
 */
export function parseConstraint(text: string): Constraint | string {
  if (text.length > MAX_LENGTH) return `constraint string is too long (max ${MAX_LENGTH} bytes)`;
  const alternatives: Bound[][] = [];
  for (const alternative of text.replace(/\s*([\w.*+-]+)\s+-\s+([\w.*+-]+)\s*/g, '>= $1, <= $2 ').split('||')) {
    const bounds = boundsOf(alternative.trim());
    if (bounds === undefined) return `improper constraint: ${quoted(alternative)}`;
    if (typeof bounds === 'string') return bounds;
    alternatives.push(bounds);
  }
  return (version) =>
    alternatives.some(
      (bounds) =>
        (version.prerelease === '' || bounds.some((bound) => bound.version.prerelease !== '')) &&
        bounds.every((bound) => satisfies(version, bound)),
    );
}

function boundsOf(text: string): Bound[] | string | undefined {
  const bounds: Bound[] = [];
  BOUND.lastIndex = 0;
  do {
    const [, operator, major, minor, patch, prerelease] = BOUND.exec(text) ?? [];
    if (operator === undefined) return undefined;
    const given = [major, minor, patch, undefined].findIndex((part) => part === undefined || /^[xX*]$/.test(part));
    const numbers = [major, minor, patch].map((part, index) => (index < given ? part : '0'));
    const version = parseVersion(numbers.join('.') + (prerelease === undefined ? '' : `-${prerelease}`));
    if (typeof version === 'string') return 'constraint parser error';
    bounds.push({ operator, version, given });
  } while (BOUND.lastIndex < text.length);
  return bounds;
}

function satisfies(version: Version, bound: Bound): boolean {
  const { operator, version: limit, given } = bound;
  const order = compareVersions(version, limit);
  const sameMajor = version.major === limit.major;
  const sameMinor = sameMajor && version.minor === limit.minor;
  const inWildcard = given === 1 ? sameMajor : given === 2 && sameMinor;
  switch (operator) {
    case '!=':
      if (given === 2 && inWildcard) return version.prerelease !== limit.prerelease;
      return !inWildcard && order !== 0;
    case '>':
      return order > 0 && !inWildcard;
    case '<':
      return order < 0;
    case '>=':
    case '=>':
      return order >= 0;
    case '<=':
    case '=<':
      return order <= 0 || inWildcard || (given === 0 && sameMinor);
    case '^':
      if (order < 0) return false;
      if (limit.major > 0n || given === 1) return sameMajor;
      return sameMinor && (limit.minor > 0n || given === 2 || version.patch === limit.patch);
    default: {
      if (given === 3 && !operator.startsWith('~')) return order === 0;
      const isAny = given === 0 || (given === 3 && limit.major + limit.minor + limit.patch === 0n);
      return order >= 0 && (isAny || (given === 1 ? sameMajor : sameMinor));
    }
  }
}
