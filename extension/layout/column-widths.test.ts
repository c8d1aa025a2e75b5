// Tests the widths of editor columns: each gets the width that its content needs, and keeps the user's width if there
// is enough space.
import { expect, test } from 'vitest';
import { type Column, widthsBesideStack, widthsWithNewColumn } from './column-widths.ts';

const lesson = (widthPx: number): Column => ({ content: 'lesson', widthPx });
const files = (widthPx: number): Column => ({ content: 'files', widthPx });
const clusterView = (widthPx: number): Column => ({ content: 'cluster view', widthPx });

test('the first file leaves the lesson page 308 px and the cluster view 504 px', () => {
  expect(widthsWithNewColumn([lesson(614), clusterView(504)], 'files', 1)).toEqual([308, 306, 504]);
  expect(widthsWithNewColumn([lesson(580), clusterView(504)], 'files', 1)).toEqual([308, 272, 504]);
  expect(widthsWithNewColumn([lesson(1134), clusterView(504)], 'files', 1)).toEqual([308, 826, 504]);
});

test('a new lesson page takes its space from files first', () => {
  expect(widthsWithNewColumn([files(972), clusterView(600)], 'lesson', 0)).toEqual([308, 664, 600]);
  expect(widthsWithNewColumn([files(526), clusterView(526)], 'lesson', 0)).toEqual([308, 250, 504]);
});

test('a new cluster view keeps the lesson page at the width that the user chose, if files have enough space', () => {
  expect(widthsWithNewColumn([lesson(400), files(1000)], 'cluster view', 2)).toEqual([400, 496, 504]);
});

test('a file beside a lesson and its terminal gets room for the lines of an object', () => {
  expect(widthsBesideStack(1565)).toEqual([308, 640, 617]);
  expect(widthsBesideStack(1232)).toEqual([308, 420, 504]);
  expect(widthsBesideStack(1000)).toEqual([254, 330, 416]);
});
