// Lists the steps of a user's session, from the first manifest to a reset of the cluster. They take screenshots of each
// state.
import { runningDeployment } from './running-deployment.ts';
import { firstApply, sampleWithTypo } from './first-apply.ts';
import { unusualStates } from './unusual-states.ts';
import { viewsAfterApply } from './views-after-apply.ts';
import { brokenLink } from './broken-link.ts';
import { charts } from './charts.ts';
import { consoleErrors } from './console-errors.ts';
import { apiServer, pendingWrites } from './api-server.ts';
import { preview } from './preview.ts';
import { secondApply } from './second-apply.ts';
import { standIns } from './stand-ins.ts';
import type { Step } from './step.ts';
import { twoWindows } from './two-windows.ts';
import { warnings } from './warnings.ts';
import { versions } from './versions.ts';

export const userSession: readonly Step[] = [
  ...warnings,
  ...firstApply,
  ...viewsAfterApply,
  ...sampleWithTypo,
  ...runningDeployment,
  ...apiServer,
  ...twoWindows,
  ...pendingWrites,
  ...unusualStates,
  ...brokenLink,
  ...secondApply,
  ...preview,
  ...charts,
  ...standIns,
  ...versions,
  ...consoleErrors,
];
