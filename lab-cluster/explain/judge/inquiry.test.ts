// Tests the questions about other objects that one question leads to.
import { expect, test, vi } from 'vitest';
import { readObjectLine } from '../../testing/fixtures/object-line.ts';
import { Inquiry } from './inquiry.ts';

const CRASHED =
  'spec: {nodeName: n1}, status: {phase: Running, containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]}';
const RECOVERED =
  'spec: {nodeName: n1}, status: {phase: Running, conditions: [Ready True], containerStatuses: [{name: c, restartCount: 1, lastState: {terminated: {reason: Unknown}}}]}';

function inquiryAbout(line: string) {
  const { first, source } = readObjectLine(`ConfigMap asked | ${line}`);
  const lastWords = vi.fn(source.lastWords);
  const inquiry = new Inquiry({ ...source, lastWords }, first);
  return { inquiry, lastWords, askAbout: (plural: string) => source.list(plural).map(inquiry.ask) };
}

test('examines an object once, however often rules ask about it', () => {
  const { askAbout, lastWords } = inquiryAbout(`Pod p: ${CRASHED}`);
  const [first] = askAbout('pods');
  expect(askAbout('pods')[0]).toBe(first);
  expect(first?.cause).toBe('container-crashes');
  expect(lastWords).toHaveBeenCalledOnce();
});

test('has no finding for the object in question, which is still being examined', () => {
  const { first, source } = readObjectLine(`Pod p: ${CRASHED}`);
  expect(new Inquiry(source, first).ask(first)).toBeUndefined();
});

test('does not count the objects that it has finished towards its limit of depth', () => {
  const pods = Array.from({ length: 8 }, (_, index) => `Pod p${index}: ${CRASHED}`);
  expect(inquiryAbout(pods.join(' | ')).askAbout('pods')).not.toContain(undefined);
});

test('lists a workload and its crashing pod as failing, but not a pod that has recovered', () => {
  const { inquiry, askAbout } = inquiryAbout(
    `ReplicaSet r | Pod p: owner: ReplicaSet/r, ${CRASHED} | Pod q: ${RECOVERED}`,
  );
  askAbout('replicasets');
  expect(askAbout('pods').map((finding) => finding?.type)).toEqual([undefined, 'recovered']);
  expect(inquiry.failingObjects().map(({ metadata }) => metadata.name)).toEqual(['r', 'p']);
});
