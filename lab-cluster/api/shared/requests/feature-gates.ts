// The metric with which the API server and the kubelets show their feature gates.
import type { Release } from '../releases/release.ts';

/** In the format of Prometheus. */
export function featureMetric({ gates }: Release): string {
  const name = 'kubernetes_feature_enabled';
  const samples = [...gates].map(
    ([gate, { stage, isOn }]) =>
      `${name}{name="${gate}",stage="${stage === 'stable' ? '' : stage.toUpperCase()}"} ${Number(isOn)}\n`,
  );
  return `# HELP ${name} 1 if a feature gate is enabled. The labels contain its name and stage.\n# TYPE ${name} gauge\n${samples.sort().join('')}`;
}
