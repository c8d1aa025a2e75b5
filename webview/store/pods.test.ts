// Tests that the state of a pod follows its conditions and not the last state of its containers.
import { describe, expect, it } from 'vitest';
import { pod } from '../dev/rows.ts';
import { podLabel, podLook, podWords } from './pods.ts';

describe('the look of a pod', () => {
  it('is not ready on a lost node, although its containers were ready in their last status', () => {
    const lost = pod('web-1', 'node-1', { dots: ['ready'], ready: false, lost: 'node' });
    expect(podLook(lost)).toBe('notReady');
    expect(podLabel(lost)).toContain('waiting: its node is not ready');
  });

  it('has no reason when it is ready', () => {
    const ready = pod('web-1', 'node-1');
    expect([podLook(ready), podWords(ready)]).toEqual(['ready', 'ready']);
  });

  it('shows that a pod is terminating, broken or pending', () => {
    expect(podLook(pod('web-1', 'node-1', { ready: false, terminating: true }))).toBe('terminating');
    expect(podLook(pod('web-1', 'node-1', { dots: ['crashing'], ready: false }))).toBe('broken');
    expect(podLook(pod('web-1', '', { dots: ['waiting'], ready: false }))).toBe('pending');
  });
});
