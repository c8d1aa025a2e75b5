// The user's computer with all its programs, above all kubectl. The build gives it a file of its own, and
// `load-computer.ts` loads that file when a terminal or a script first needs it.
import { runKubectlInPod } from '../../clients/kubectl/in-cluster.ts';
import { Computer, ENVIRONMENT } from './computer.ts';
import { LiveComputer } from './live-computer.ts';
import { runSshClient } from '../../clients/ssh/clients.ts';

export const computers = { Computer, LiveComputer, ENVIRONMENT, runKubectlInPod, runSshClient } as const;
