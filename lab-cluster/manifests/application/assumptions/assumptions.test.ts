// Tests what the simulation says that it assumes. A case in testdata/ is a list of manifests, and asks about the first
// one.
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from 'vitest';
import { ImageCatalogue } from '../../../components/node/images/image-catalogue.ts';
import { readImage } from '../../../components/node/images/image-file.ts';
import { expectCaseFile } from '../../../testing/fixtures/case-file.ts';
import type { ApplicationInput } from '../surroundings.ts';
import { applicationOf } from '../testing.ts';

function assumed(line: string, input: Partial<ApplicationInput> = {}): readonly string[] {
  const application = applicationOf(line.replaceAll(' | ', '\n---\n'), { scope: 'cluster', ...input });
  const texts = application.around.objects.slice(0, 1).flatMap((first) => application.assumptionsOf(first));
  return texts.length === 0 ? ['nothing'] : texts.map(({ about, text }) => `${about}: ${text}`);
}

test('says exactly what is assumed, and marks nothing else', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', 'assumptions.txt'), (line) => assumed(line)));

test('calls nothing a stand-in or a placeholder, because the screens only say what is assumed', () => {
  const lines = readFileSync(path.join(import.meta.dirname, 'testdata', 'assumptions.txt'), 'utf8').split('\n');
  const sentences = lines.filter((line) => line.startsWith('  '));
  expect(sentences.length).toBeGreaterThan(15);
  expect(sentences.filter((sentence) => /stand-in|placeholder/.test(sentence))).toEqual([]);
});

test("assumes nothing about an image that the user's image file describes", () => {
  const read = readImage({ image: 'ghcr.io/acme/shop', ports: [8080] });
  const images = new ImageCatalogue(read.ok ? [read.image] : []);
  const pod =
    '{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: ghcr.io/acme/shop, args: [--fast]}]}}';
  expect([assumed(pod).length, assumed(pod)[0]?.startsWith('image: '), assumed(pod, { images })]).toEqual([
    1,
    true,
    ['nothing'],
  ]);
});
