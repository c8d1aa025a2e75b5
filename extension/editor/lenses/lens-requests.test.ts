// Tests with a fake clock that a change of CodeLenses is announced until VS Code has requested them.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LensRequests } from './lens-requests.ts';

let visible: readonly string[];
let announcements: number;
let requests: LensRequests;

beforeEach(() => {
  vi.useFakeTimers();
  visible = ['a.yaml', 'b.yaml'];
  announcements = 0;
  requests = new LensRequests(
    () => visible,
    () => announcements++,
  );
  requests.announce();
});
afterEach(() => void vi.useRealTimers());

test('announces a change again if VS Code has dropped the request of one editor', () => {
  requests.noteRequest('a.yaml');
  vi.advanceTimersToNextTimer();
  expect(announcements).toBe(2);
  requests.noteRequest('b.yaml');
  vi.runAllTimers();
  expect(announcements).toBe(2);
});

test('does not wait for a document that is no longer visible', () => {
  requests.noteRequest('a.yaml');
  visible = ['a.yaml'];
  vi.runAllTimers();
  expect(announcements).toBe(1);
});

test('gives up if CodeLenses are switched off', () => {
  vi.runAllTimers();
  expect(announcements).toBe(6);
});

test('does not postpone a request that VS Code has yet to make', () => {
  requests.announce();
  expect(announcements).toBe(1);
  requests.noteRequest('a.yaml');
  requests.announce();
  expect(announcements).toBe(2);
  vi.runAllTimers();
  requests.announce();
  expect(announcements).toBe(8);
});
