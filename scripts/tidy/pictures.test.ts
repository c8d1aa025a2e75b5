// Checks that the pictures in media/manual/, the scenes that make them and the pages that show them agree.
import { expect, test } from 'vitest';
import { listFiles, readSource } from './sources.ts';

const files = listFiles();
const pictures = files.filter((file) => file.startsWith('media/manual/'));

test('each picture of the manual has a scene, and each scene has a picture', () => {
  // An import of the table would load the simulator.
  const tables = files.filter((file) => file.startsWith('extension/test/web-app/pictures/')).map(readSource);
  const scenes = tables.flatMap(({ text }) =>
    [...text.matchAll(/^ {2}'?([\w-]+)'?: \{\s+address:/gm)].map(([, name]) => name),
  );
  expect(pictures).toEqual(scenes.map((name) => `media/manual/${name}.png`).toSorted());
});

test('a page shows each picture of the manual, with a text that describes it', () => {
  const pages = files.filter((file) => /^docs\/.*\.md$/.test(file)).map(readSource);
  const shown = pages.flatMap(({ text }) =>
    [...text.matchAll(/!\[[^\]]+\]\((?:\.\.\/)+([^)]+)\)/g)].map(([, file]) => file),
  );
  expect(pictures.filter((file) => !shown.includes(file))).toEqual([]);
});
