// Lists the sizes of the bundles and of the .vsix package, from the last build, and packs the npm package to weigh it.
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { packCommand } from '../lib/npm-package.mjs';
import { out, vsixFile } from '../lib/paths.mjs';

/** `other` is the checkout of another version, to compare with. */
export async function measureSizes({ other }) {
  const sizesIn = (folder) => JSON.parse(readFileSync(path.join(folder, 'sizes.json'), 'utf8'));
  const before = other === undefined ? [] : sizesIn(path.join(other, 'out'));
  const rows = sizesIn(out)
    .filter(({ file }) => !file.startsWith('test/'))
    .map(({ file, bytes, gzipped }) => {
      const earlier = before
        .filter((each) => each.file === file)
        .map((each) => `the other version: ${kilobytes(each.bytes)}`);
      return {
        what: `size of ${file}`,
        measured: kilobytes(bytes),
        against: [`${kilobytes(gzipped)} gzipped`, ...earlier].join(' · '),
      };
    });
  if (existsSync(vsixFile)) rows.push({ what: 'size of the .vsix', measured: kilobytes(statSync(vsixFile).size) });
  const { size } = await packCommand(out);
  return [...rows, { what: 'size of the npm package', measured: kilobytes(size) }];
}

const kilobytes = (bytes) => `${(bytes / 1000).toFixed(0)} kB`;
