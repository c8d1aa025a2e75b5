// Tests the files that name the base system of an image.
import { expect, test } from 'vitest';
import { ImageCatalogue } from './image-catalogue.ts';
import { releaseFiles } from './release-files.ts';

const catalogue = new ImageCatalogue();

function prettyName(name: string): string | undefined {
  const found = catalogue.find(name);
  if (found === undefined || 'missing' in found) throw new Error(`no image ${name}`);
  return /PRETTY_NAME="(.*)"/.exec(releaseFiles(found.definition, name)['/etc/os-release'] ?? '')?.[1];
}

test.each([
  ['ubuntu:22.04', 'Ubuntu 22.04.5 LTS'],
  ['ubuntu:focal', 'Ubuntu 20.04.6 LTS'],
  ['debian:11', 'Debian GNU/Linux 11 (bullseye)'],
  ['alpine:3.19', 'Alpine Linux v3.19'],
  ['nginx:1.27', 'Debian GNU/Linux 12 (bookworm)'],
  ['nginx:1.27-alpine3.20', 'Alpine Linux v3.20'],
  ['python:3.12-slim-bullseye', 'Debian GNU/Linux 11 (bullseye)'],
  ['amazonlinux:2023', 'Amazon Linux 2023'],
  ['busybox', undefined],
])('%s is built on %s', (name, system) => {
  expect(prettyName(name)).toBe(system);
});
