// The verbs of systemctl that start and stop services.
import type { Task } from '../../../../base/sim/sim.ts';
import { notSimulatedOn } from '../../../client/settings/not-simulated.ts';
import { hostReader } from '../../host-reader.ts';
import { applyModuleFiles, applySettingFiles, linuxOf } from '../../kernel/linux.ts';
import { kubeletMachine } from '../../kubelet/startup/kubelet-machine.ts';
import { planStart } from '../../kubelet/startup/start-plan.ts';
import { loadInstalledProfiles } from '../../runtime/isolation/app-armor.ts';
import type { Systemd } from '../../systemd/manager.ts';
import { SYSTEM_SERVICES } from '../../systemd/system-services.ts';
import { valueOf } from '../../systemd/unit-file.ts';
import type { Call } from '../node-tool.ts';
import { type UnitVerb, warnOfChangedFiles } from './verb.ts';

/** The session of `kubectl debug` passes through the kubelet, and must be open before the kubelet ends. */
const CHANGE_MS = 100;
/** A service of `Type=notify` says after this time that it is ready. */
const READY_MS = 600;

export const start: UnitVerb = (call, systemd, name) => runJob(call, systemd, name, 'start');

/**
 * Also names the kubelet's new settings that have no effect, because few users read the journal after a restart that
 * succeeds.
 */
export const restart: UnitVerb = function* (call, systemd, name) {
  const before = [...notSimulatedOn(call.machine).values()].flat();
  const code = yield* runJob(call, systemd, name, 'restart');
  const argv = name === 'kubelet' && code === 0 ? systemd.service(name).main?.argv : undefined;
  // The job ends before the kubelet has read its files.
  const plan = argv && planStart(argv, kubeletMachine(call.sim), () => {});
  if (typeof plan !== 'object' || plan.type !== 'start') return code;
  const added = plan.notSimulated.filter((setting) => !before.includes(setting));
  return added.length === 0
    ? code
    : yield* call.fail(`kubelab: known but not simulated, so without effect here: ${added.join(', ')}`, code);
};

export const tryRestart: UnitVerb = function* (call, systemd, name) {
  return systemd.isActive(name) ? yield* restart(call, systemd, name) : 0;
};

export const stop: UnitVerb = function* (call, systemd, name) {
  if (SYSTEM_SERVICES.has(name)) return yield* refuseSystemService(call, name);
  if (systemd.unit(name).load === 'not-found' && !systemd.service(name).isStarted)
    return yield* call.fail(`Failed to stop ${name}.service: Unit ${name}.service not loaded.`, 5);
  yield* warnOfChangedFiles(call, systemd, name);
  yield* call.process.sleep(CHANGE_MS);
  systemd.stop(name, call.ctx);
  return 0;
};

export const reload: UnitVerb = function* (call, systemd, name) {
  if (SYSTEM_SERVICES.has(name)) return yield* restart(call, systemd, name);
  const refusal = systemd.refusal(name);
  const why = refusal ?? `Job type reload is not applicable for unit ${name}.service.`;
  return yield* call.fail(`Failed to reload ${name}.service: ${why}`, refusal === undefined ? 3 : 5);
};

export const kill: UnitVerb = function* (call, systemd, name) {
  if (SYSTEM_SERVICES.has(name)) return yield* refuseSystemService(call, name);
  if (systemd.unit(name).load === 'not-found')
    return yield* call.fail(`Failed to kill unit ${name}.service: Unit ${name}.service not loaded.`);
  const signal = (call.value('signal') ?? 'TERM').replace(/^SIG/, '');
  if (!['TERM', '15', 'KILL', '9'].includes(signal))
    return yield* call.fail('systemctl: kubelab sends only SIGTERM and SIGKILL to services');
  systemd.service(name).end({ signal: signal === 'KILL' || signal === '9' ? 'KILL' : 'TERM' }, call.ctx);
  return 0;
};

export function refuseSystemService(call: Call, name: string): Task<number> {
  return call.fail(`systemctl: kubelab keeps ${name}.service enabled and running`);
}

function* runJob(call: Call, systemd: Systemd, name: string, job: 'start' | 'restart'): Task<number> {
  if (SYSTEM_SERVICES.has(name))
    return job === 'start' || restartSystemService(call, name) ? 0 : yield* jobFailed(call, name, 'exit-code');
  yield* warnOfChangedFiles(call, systemd, name);
  yield* call.process.sleep(CHANGE_MS);
  const refusal = systemd[job](name, call.ctx);
  const unit = systemd.unit(name);
  if (refusal !== undefined) {
    const advice =
      unit.load === 'bad-setting' ? `\nSee system logs and 'systemctl status ${name}.service' for details.` : '';
    return yield* call.fail(`Failed to ${job} ${name}.service: ${refusal}${advice}`, unit.load === 'not-found' ? 5 : 1);
  }
  if (call.has('no-block')) return 0;
  // For a simple service, the job has succeeded as soon as the process exists, even if its program is missing.
  const isSimple = (valueOf(unit, 'Type') ?? 'simple') === 'simple';
  yield* call.process.sleep(isSimple ? 1 : READY_MS);
  while (systemd.service(name).state === 'start') yield* call.process.sleep(CHANGE_MS);
  const { result, hasStarted } = systemd.service(name);
  return result === 'success' || (isSimple && hasStarted) ? 0 : yield* jobFailed(call, name, result);
}

function jobFailed(call: Call, name: string, result: string): Task<number> {
  const why =
    result === 'resources'
      ? 'of unavailable resources or another system error'
      : 'the control process exited with error code';
  return call.fail(
    `Job for ${name}.service failed because ${why}.\nSee "systemctl status ${name}.service" and "journalctl -xeu ${name}.service" for details.`,
  );
}

/** Returns whether it succeeded. */
function restartSystemService({ machine }: Call, name: string): boolean {
  if (name === 'apparmor') return loadInstalledProfiles(machine);
  if (name === 'systemd-modules-load') applyModuleFiles(linuxOf(machine), hostReader(machine));
  if (name === 'systemd-sysctl') applySettingFiles(linuxOf(machine), hostReader(machine));
  return true;
}
