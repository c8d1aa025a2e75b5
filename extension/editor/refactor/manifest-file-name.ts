// Suggests the name of the file for an object's manifest. Pure.
import type { KubeObject } from '../../../lab-cluster/index.ts';
import { portableName } from '../../terminal/file-names.ts';

/** The words with which people name these kinds. The first goes into a file's name. */
const KIND_WORDS: Readonly<Record<string, readonly string[]>> = {
  ConfigMap: ['configmap', 'config', 'cm'],
  CustomResourceDefinition: ['crd'],
  Deployment: ['deployment', 'deploy'],
  HorizontalPodAutoscaler: ['hpa', 'autoscaler'],
  NetworkPolicy: ['networkpolicy', 'policy', 'netpol'],
  PersistentVolume: ['pv', 'volume'],
  PersistentVolumeClaim: ['pvc', 'claim'],
  PodDisruptionBudget: ['pdb'],
  Service: ['service', 'svc'],
  ServiceAccount: ['serviceaccount', 'sa'],
};

/** `web-service.yaml`, both for the Service `web` and for the Service `web-service`. */
export function manifestFileName({ kind, metadata: { name } }: Pick<KubeObject, 'kind' | 'metadata'>): string {
  const words = [
    ...(KIND_WORDS[kind] ?? []),
    kind.toLowerCase(),
    kind.replace(/(?<=[a-z])(?=[A-Z])/g, '-').toLowerCase(),
  ];
  const hasKind = words.some((word) => new RegExp(`(?:^|-)${word}s?(?:-|$)`).test(name));
  return portableName(`${hasKind ? name : `${name}-${words[0]}`}.yaml`);
}
