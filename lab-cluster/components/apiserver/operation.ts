// The type of a function that answers one verb on one resource. REST verbs, subresources and computed resources share
// it.
import type { Task } from '../../base/sim/sim.ts';
import type { ResourceCall } from './call.ts';
import type { Answer } from './rest/read.ts';
import type { Server } from './server-state.ts';

export type Operation = (call: ResourceCall, server: Server) => Task<Answer>;
