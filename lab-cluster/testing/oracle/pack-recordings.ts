// Writes the archive of recordings.ts from the folders of recordings. It leaves out the texts of other projects: their
// manifests, and the descriptions in OpenAPI documents.
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { ARCHIVE, digestOf, openApiFolder, oracleFolder } from './recordings.ts';

/** The cases whose manifests come from other projects. */
const PUBLIC_CASE = 'ex-';
const ORACLE_FILES = /^(golden|crd|protocol|traces|tables|describe)\/[^/]+$|^discovery\/[^/]+\.json$/;
const OPENAPI_FILES = /^(v2|enums-from-1\.36|v3\/[^/]+)\.json$/;

/** Returns a sentence about the archive. */
export function packRecordings(folders = { oracle: oracleFolder(), openApi: openApiFolder() }): string {
  const oracle = filesIn(folders.oracle, ORACLE_FILES)
    .filter(([name]) => !name.startsWith(`golden/${PUBLIC_CASE}`))
    .map(([name, text]) => [`oracle/${name}`, name === 'golden/index.json' ? withoutPublicCases(text) : text]);
  const openApi = filesIn(folders.openApi, OPENAPI_FILES).map(([name, text]) => [
    `openapi/${name}`,
    withoutDescriptions(text),
  ]);
  const files = [...oracle, ...openApi];
  const params = {
    [constants.BROTLI_PARAM_QUALITY]: 10,
    [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS,
  };
  const archive = brotliCompressSync(JSON.stringify(Object.fromEntries(files)), { params });
  writeFileSync(ARCHIVE, archive);
  return `${ARCHIVE}: ${files.length} files in ${Math.round(archive.length / 1024)} KB`;
}

function filesIn(folder: string, wanted: RegExp): readonly (readonly [name: string, text: string])[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map((name) => name.replaceAll(path.sep, '/'))
    .filter((name) => wanted.test(name))
    .sort()
    .map((name) => [name, readFileSync(path.join(folder, name), 'utf8')]);
}

function withoutPublicCases(index: string): string {
  return JSON.stringify(
    (JSON.parse(index) as readonly { readonly id: string }[]).filter(({ id }) => !id.startsWith(PUBLIC_CASE)),
  );
}

function withoutDescriptions(document: string): string {
  return JSON.stringify(JSON.parse(document), (key, value: unknown) =>
    key === 'description' && typeof value === 'string' ? digestOf(value) : value,
  );
}
