// Finds the links in a package that lead to a file which the package lacks. scripts/release/manual.test.ts checks those
// inside the manual. It doesn't open addresses on the internet, so a release can still have dead links to those.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync, unzipSync } from 'fflate';
import MarkdownIt from 'markdown-it';

const ELSEWHERE = /^(?:[a-z][\w+.-]*:|#)/i;
const TAR_BLOCK = 512;

/** Throws an error that lists the dead links of a .vsix, .tgz, .zip or .html file, or of a folder. */
export function expectNoDeadLinks(location) {
  const dead = deadLinks(filesOf(location));
  if (dead.length > 0) throw new Error(`${path.basename(location)} has dead links:\n${dead.join('\n')}`);
}

/** `files` has the bytes of each file by its path. Returns lines such as `README.md: gone.md`. */
export function deadLinks(files) {
  const names = [...files.keys()];
  const exists = (name) => files.has(name) || names.some((each) => each.startsWith(`${name.replace(/\/$/, '')}/`));
  return names.flatMap((name) =>
    targetsOf(name, () => Buffer.from(files.get(name)).toString())
      .filter((target) => !ELSEWHERE.test(target))
      .filter((target) => !exists(path.posix.join(path.posix.dirname(name), decodeURI(target.replace(/[#?].*/, '')))))
      .map((target) => `${name}: ${target}`),
  );
}

function targetsOf(name, read) {
  const matches = (text, pattern) => [...text.matchAll(pattern)].map(([, target]) => target);
  const inHtml = (html) =>
    matches(html.replace(/(<script\b[^>]*>)[^]*?<\/script>/g, '$1'), /<[^<>]* (?:href|src)="([^"]+)"/g);
  if (name.endsWith('.md')) return inHtml(new MarkdownIt({ html: true }).render(read()));
  if (name.endsWith('.html')) return [...inHtml(read()), ...matches(read(), /"(packs\/[\w.-]+)"/g)];
  return path.posix.basename(name) === 'package.json' ? matches(read(), /: "((?:\.\/)?(?:dist|media)\/[^"*]+)"/g) : [];
}

function filesOf(location) {
  if (statSync(location).isDirectory()) {
    const names = readdirSync(location, { recursive: true, encoding: 'utf8' }).filter((name) =>
      statSync(path.join(location, name)).isFile(),
    );
    return new Map(names.map((name) => [name.replaceAll(path.sep, '/'), readFileSync(path.join(location, name))]));
  }
  const bytes = readFileSync(location);
  if (location.endsWith('.html')) return new Map([[path.basename(location), bytes]]);
  return location.endsWith('.tgz') ? untar(Buffer.from(gunzipSync(bytes))) : new Map(Object.entries(unzipSync(bytes)));
}

/** npm splits a long path into the fields `prefix` and `name` of the header. */
function untar(tar) {
  const files = new Map();
  for (let at = 0; at < tar.length && tar[at] !== 0;) {
    const field = (start, length) => tar.toString('utf8', at + start, at + start + length).split('\0')[0];
    const size = Number.parseInt(field(124, 12), 8);
    files.set(path.posix.join(field(345, 155), field(0, 100)), tar.subarray(at + TAR_BLOCK, at + TAR_BLOCK + size));
    at += TAR_BLOCK + Math.ceil(size / TAR_BLOCK) * TAR_BLOCK;
  }
  return files;
}
