// Keeps the tests of the built product from passing on old code.
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';

const SOURCES = ['container-images', 'extension', 'lab-cluster', 'walkthroughs', 'webview'];
const NOT_BUILT = /(^|[\\/])(dev|generated|test|testdata|testing)[\\/]|\.test\.ts$/;

/** Throws an error if a source file has changed since `command` wrote the file `built`. */
export function requireFreshBuild(
  built: string,
  command: string,
  root = path.join(import.meta.dirname, '../..'),
): void {
  const builtMs = statSync(path.resolve(root, built)).mtimeMs;
  const changed = SOURCES.flatMap((folder) =>
    readdirSync(path.join(root, folder), { recursive: true, encoding: 'utf8' }).map((name) => path.join(folder, name)),
  ).find(
    (file) =>
      /\.(ts|css|json|yaml|py|sh|md)$/.test(file) &&
      !NOT_BUILT.test(file) &&
      statSync(path.join(root, file)).mtimeMs > builtMs,
  );
  if (changed !== undefined) throw new Error(`${changed} has changed since the last build. Run \`${command}\` first.`);
}
