// Tests which files the page Hand in warns about.
import { expect, test } from 'vitest';
import { hiddenFiles } from './hidden-files.ts';

test('hidden files and the files in hidden folders are named', () => {
  const hidden = ['.env', '.kube/config', 'app/.env', 'app/.ssh/key'];
  expect(hiddenFiles([...hidden, 'web.yaml', 'v1.2/web.yaml'])).toEqual(hidden);
});
