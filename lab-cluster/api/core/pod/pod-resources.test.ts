// Tests the total requests of a pod and its QoS class.
import { describe, expect, it } from 'vitest';
import { podRequests, qosClassOf } from './pod-resources.ts';
import type { Container } from './spec/container.ts';

describe('the requests of a pod', () => {
  const asking = (cpu: string, more: Partial<Container> = {}): Container => ({
    name: 'c',
    resources: { requests: { cpu } },
    ...more,
  });

  it('are the sum of its containers or its largest init container, each with the sidecars', () => {
    expect(podRequests({ containers: [asking('100m'), asking('200m')] })).toEqual({ cpu: 300 });
    expect(podRequests({ containers: [asking('100m')], initContainers: [asking('1'), asking('500m')] })).toEqual({
      cpu: 1000,
    });
    const spec = {
      containers: [asking('100m')],
      initContainers: [asking('200m', { restartPolicy: 'Always' }), asking('300m')],
    };
    expect(podRequests(spec)).toEqual({ cpu: 500 });
  });

  it('have the overhead on top of pod-level requests', () => {
    expect(
      podRequests({ containers: [asking('100m')], resources: { requests: { cpu: '1' } }, overhead: { cpu: '250m' } }),
    ).toEqual({
      cpu: 1250,
    });
  });

  it('decide its QoS class', () => {
    const whole = { limits: { cpu: '1', memory: '1Gi' }, requests: { cpu: '1000m', memory: '1Gi' } };
    expect(qosClassOf({ containers: [{ name: 'c' }] })).toBe('BestEffort');
    expect(qosClassOf({ containers: [asking('100m')] })).toBe('Burstable');
    expect(qosClassOf({ containers: [{ name: 'c', resources: whole }] })).toBe('Guaranteed');
    expect(qosClassOf({ containers: [{ name: 'c', resources: whole }, { name: 'd' }] })).toBe('Burstable');
  });
});
