// Finds the archive that was downloaded for the remote chart of a HelmRelease or an Application.
import type { FieldPath } from '../../validation/field-ranges.ts';
import type { Reading } from '../applications/reading.ts';
import type { Declared } from './declared.ts';

/**
 * `source` is the field with the chart and its values. Other releases of the same chart have other keys, and stay left
 * out.
 */
export function downloadKey(object: Declared, source: FieldPath): string {
  return JSON.stringify([object.file.path, object.at('metadata', 'namespace'), object.name, object.at(...source)]);
}

export function downloadedChart({ request }: Reading, object: Declared, source: FieldPath): string | undefined {
  return request.downloadedCharts?.get(downloadKey(object, source));
}
