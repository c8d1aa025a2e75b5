// All repairs. A cause has at most one.
import { addBudget } from './add-budget.ts';
import { budgetLimit } from './budget-limit.ts';
import { prestopSleep } from './prestop-sleep.ts';
import { quickFix } from './quick-fix.ts';
import { readinessProbe } from './readiness-probe.ts';
import { recreate } from './recreate.ts';
import { rollingUpdate } from './rolling-update.ts';
import { secondReplica } from './second-replica.ts';
import { spread } from './spread.ts';
import { startupProbe } from './startup-probe.ts';
import type { Repair } from './repair.ts';

export const repairs: readonly Repair[] = [
  prestopSleep,
  readinessProbe,
  startupProbe,
  spread,
  addBudget,
  budgetLimit,
  secondReplica,
  rollingUpdate,
  recreate,
  quickFix,
];
