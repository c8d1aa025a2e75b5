// All of helm. The build gives it a file of its own, and `load-helm.ts` loads that file when a chart first needs it.
import { renderChartEntry } from './chart-entry.ts';
import { runHelm, runHelmOnNode } from './cli/run-helm.ts';
import { previewChart } from './preview-chart.ts';
import { diffRelease, installOrUpgrade, listReleases, uninstallRelease } from './release/from-files.ts';
import { objectProblem, withOwner } from './release/objects.ts';
import { addRevision, deleteRevisions, renderRevision } from './release/revisions.ts';
import { checkOwner, checkRelease } from './release/single-steps.ts';
import { patchOf } from './release/write-objects.ts';
import { createTextRenderer } from './render-text.ts';
import { missingArchives } from './repository/remote/missing-archives.ts';
import { namedArchives } from './repository/remote/named-archives.ts';

export const helm = {
  runHelm,
  runHelmOnNode,
  renderChartEntry,
  previewChart,
  missingArchives,
  namedArchives,
  createTextRenderer,
  installOrUpgrade,
  checkRelease,
  checkOwner,
  renderRevision,
  addRevision,
  deleteRevisions,
  objectProblem,
  withOwner,
  patchOf,
  diffRelease,
  uninstallRelease,
  listReleases,
} as const;
