// Lists the sizes of the bundles and of the .vsix package, from the last build.
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { out, vsixFile } from '../lib/paths.mjs';

/** `other` is the checkout of another version, to compare with. */
export function measureSizes({ other }) {
  const sizesIn = (folder) => JSON.parse(readFileSync(path.join(folder, 'sizes.json'), 'utf8'));
  const before = other === undefined ? [] : sizesIn(path.join(other, 'out'));
  const rows = sizesIn(out)
    .filter(({ file }) => !file.startsWith('test/'))
    .map(({ file, bytes, gzipped }) => {
      const earlier = before.filter((each) => each.file === file).map((each) => `the other version: ${kilobytes(each.bytes)}`);
      return { what: `size of ${file}`, measured: kilobytes(bytes), against: [`${kilobytes(gzipped)} gzipped`, ...earlier].join(' · ') };
    });
  if (existsSync(vsixFile)) rows.push({ what: 'size of the .vsix', measured: kilobytes(statSync(vsixFile).size) });
  return rows;
}

const kilobytes = (bytes) => `${(bytes / 1024).toFixed(0)} KB`;
