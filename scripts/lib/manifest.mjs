// Reads package.json, and makes copies of the checkout with a package.json for publishing.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { root } from './paths.mjs';

export const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'));

export const extensionId = `${manifest.publisher}.${manifest.name}`.toLowerCase();

/** Calls `pack` with a temporary folder that has these files and folders, and a package.json with these `fields`. */
export async function inCopyOf(names, fields, pack) {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-package-'));
  try {
    for (const name of new Set(names)) cpSync(path.join(root, name), path.join(folder, name), { recursive: true });
    writeFileSync(path.join(folder, 'package.json'), `${JSON.stringify(fields, null, 2)}\n`);
    return await pack(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
}
