// Tests the formats of numbers, durations and names.
import { describe, expect, it } from 'vitest';
import { begun, count, countdown, forkMeans, span } from './format.ts';

describe('words', () => {
  it('says how many revisions the bookmark of a fork keeps', () => {
    expect(forkMeans(56, 98)).toContain('with its 42 later revisions');
    expect(forkMeans(98, 98)).toContain('keeps the current timeline.');
  });

  it('begins a sentence with a capital letter, but does not change names', () => {
    const web = ['deployments/default/web', 'deployments/default/web/status'];
    expect(begun('status: 3 pods', web)).toBe('Status: 3 pods');
    expect(begun('docker.io/library/nginx:1.27 to the disk', web)).toBe('docker.io/library/nginx:1.27 to the disk');
    expect(begun('binding of pod web-1 to node-2', ['pods/default/web-1/binding'])).toBe(
      'Binding of pod web-1 to node-2',
    );
    expect(begun('make ReplicaSet web-7dc896cb6f', web)).toBe('Make ReplicaSet web-7dc896cb6f');
    expect(
      ['web is gone', 'web-7dc896cb6f 3/3', '3 wanted', 'kubelet started', 'nodeName: node-2', ''].map((text) =>
        begun(text, web),
      ),
    ).toEqual(['web is gone', 'web-7dc896cb6f 3/3', '3 wanted', 'kubelet started', 'nodeName: node-2', '']);
  });

  it('writes numbers with thin spaces', () => {
    expect(count(18204)).toBe('18\u202f204');
  });

  it('writes durations with a suitable unit', () => {
    expect([span(400), span(2500), span(40_000), span(2_160_000), span(130_000_000), span(3_900_000_000)]).toEqual([
      '400 µs',
      '2.5 ms',
      '40 ms',
      '2.16 s',
      '2 m 10 s',
      '1 h 5 m',
    ]);
  });

  it('writes a countdown that reaches 0:00 only at the deadline', () => {
    expect([0, 1, 32_000_000, 600_000_000, 3_723_000_000].map(countdown)).toEqual([
      '0:00',
      '0:01',
      '0:32',
      '10:00',
      '1:02:03',
    ]);
  });
});
