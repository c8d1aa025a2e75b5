// Tells the hooks of Helm and Argo CD from ordinary objects.
import { valueAt } from '../../api/shared/schema/field-path.ts';
import { stringAt } from '../../clients/kubectl/values.ts';

/** The events at which the manifest runs. Undefined if it is no hook. */
export function hooksOf(manifest: unknown): string | undefined {
  const annotations = valueAt(manifest, ['metadata', 'annotations']);
  return stringAt(annotations, 'argocd.argoproj.io/hook') ?? stringAt(annotations, 'helm.sh/hook');
}
