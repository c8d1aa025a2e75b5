// systemd on one machine: knows the units as it last loaded them, and starts, stops and enables their services.
import type { Kernel } from '../../../base/sim/kernel.ts';
import { type Machine, slot } from '../../../base/sim/machine.ts';
import type { Context, Micros, Sim } from '../../../base/sim/sim.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Files } from '../../../unix/files/files.ts';
import { hostReader } from '../host-reader.ts';
import { addToJournal } from '../journal.ts';
import { bootLinux } from '../kernel/linux.ts';
import { makeFolders } from '../make-folders.ts';
import { hasHostFiles, hostFiles } from '../pod-volumes.ts';
import { type Daemon, Service, type ServiceHost } from './service.ts';
import { SYSTEM_SERVICES } from './system-services.ts';
import { ADMIN_UNITS, readUnit, type Unit, unitNamed } from './unit-file.ts';
import { loadInstalledProfiles } from '../runtime/isolation/app-armor.ts';

export interface SystemdOptions extends Omit<ServiceHost, 'unit'> {
  /** In the order of their start. */
  readonly daemons: readonly Daemon[];
  /** Ends or starts the process of a daemon, so that the picture shows it. */
  readonly setProcess: (change: 'stop' | 'start', process: string, ctx: Context) => void;
  /** False if the user could not switch the machine on again. */
  readonly mayStayOff: () => boolean;
  /** Switches the machine off or on. */
  readonly setPower: (change: 'switchOff' | 'switchOn', ctx: Context) => void;
}

/** A boot reaches these targets. */
const BOOT_TARGETS = ['multi-user.target', 'default.target', 'graphical.target', 'basic.target', 'sysinit.target'];
const SLOT = 'systemd';
/** The command that asked for it ends first. */
const SHUTDOWN_US = 200_000;
const REBOOT_US = 10_000_000;

/** Gives a machine its systemd, which starts the enabled units now and at every boot. */
export function startSystemd(kernel: Kernel, machine: Machine, options: SystemdOptions, cause?: Context): void {
  const systemd = new Systemd(kernel, machine, options);
  machine.disk.set(SLOT, systemd);
  kernel.atBoot(machine, () => systemd.boot());
  systemd.boot(cause);
}

/** Undefined for a machine that is no node, such as the cloud provider's control plane. */
export function systemdOf({ disk }: Machine): Systemd | undefined {
  return disk.get(SLOT) as Systemd | undefined;
}

/** The names of units have no suffix here: `kubelet`. */
export class Systemd {
  bootUs: Micros = 0;
  readonly #kernel: Kernel;
  readonly #machine: Machine;
  readonly #options: SystemdOptions;
  readonly #units = new Map<string, Unit>();
  readonly #services = new Map<string, Service>();
  /** The daemons whose process the simulator knows. */
  readonly #known = new Set<Daemon>();

  constructor(kernel: Kernel, machine: Machine, options: SystemdOptions) {
    this.#kernel = kernel;
    this.#machine = machine;
    this.#options = options;
  }

  /** For what runs on the machine without being a process of the cluster. It ends when the machine is switched off. */
  get sim(): Sim {
    return slot(this.#machine.kernel, 'systemdSim', () => this.#kernel.onMachine(this.#machine, 'systemd'));
  }

  /** The simulator itself starts the enabled daemons that it knows. */
  boot(cause?: Context): void {
    this.bootUs = this.#kernel.nowUs;
    this.#units.clear();
    this.#services.clear();
    bootLinux(this.#machine);
    for (const daemon of this.#options.daemons)
      if (!this.#known.has(daemon) && this.unit(daemon.unit).load !== 'not-found') this.#register(daemon, cause);
    if (!hasHostFiles(this.#machine)) return;
    loadInstalledProfiles(this.#machine);
    const files = hostReader(this.#machine);
    for (const file of BOOT_TARGETS.flatMap((target) => files.list(`${ADMIN_UNITS}/${target}.wants`))) {
      const name = file.replace(/\.service$/, '');
      if (this.#daemonOf(name) === undefined && !SYSTEM_SERVICES.has(name))
        this.start(name, cause ?? this.sim.startedBy);
    }
  }

  /**
   * The unit as it was loaded. Like systemd, this forgets a unit that is neither enabled nor in use, and reads its
   * files again.
   */
  unit(name: string): Unit {
    const loaded = this.#units.get(name);
    if (loaded !== undefined && loaded.load !== 'not-found' && (this.#isInUse(name) || this.isEnabled(name)))
      return loaded;
    const unit = readUnit(hostReader(this.#machine), name);
    if (unit.load !== 'not-found' || loaded !== undefined) this.#units.set(name, unit);
    if (unit.problems.join() !== loaded?.problems.join())
      for (const problem of unit.problems)
        addToJournal(this.#machine, {
          atUs: this.#kernel.nowUs,
          unit: name,
          source: 'systemd[1]',
          priority: 4,
          text: () => problem,
        });
    return unit;
  }

  /** The name of the unit for which `name` may be an alias. */
  resolve(name: string): string {
    return unitNamed(hostReader(this.#machine), name);
  }

  /** Whether the unit's files differ from those that were loaded. */
  needsReload(name: string): boolean {
    return (
      JSON.stringify(this.unit(name).sources) !== JSON.stringify(readUnit(hostReader(this.#machine), name).sources)
    );
  }

  /** `systemctl daemon-reload` */
  reload(): void {
    const names = [...this.#units.keys()];
    this.#units.clear();
    for (const name of names) this.unit(name);
  }

  service(name: string): Service {
    const host: ServiceHost = { unit: (unit) => this.unit(unit), ...this.#options };
    const service = slot(this.#services, name, () => new Service(this.sim, host, name, this.#daemonOf(name)));
    service.catchUp();
    return service;
  }

  /** Those that something has started or asked for since the boot. */
  services(): readonly Service[] {
    return [...this.#services.keys()].map((name) => this.service(name));
  }

  isActive(name: string): boolean {
    const { state } = this.service(name);
    return state === 'running' || state === 'exited';
  }

  /** Returns why the unit cannot start, in systemd's words. A program that starts and then fails is no such reason. */
  start(name: string, ctx: Context): string | undefined {
    const service = this.service(name);
    return service.isStarted && service.state !== 'auto-restart' ? undefined : this.restart(name, ctx);
  }

  restart(name: string, ctx: Context): string | undefined {
    const refusal = this.refusal(name);
    if (refusal !== undefined) return refusal;
    this.stop(name, ctx);
    const service = this.service(name);
    const { daemon } = service;
    if (daemon === undefined) service.start(this.sim, ctx);
    else {
      if (!this.#known.has(daemon)) this.#register(daemon, ctx);
      this.#options.setProcess('start', daemon.process, ctx);
    }
    return undefined;
  }

  stop(name: string, ctx: Context): void {
    const service = this.service(name);
    service.stop();
    if (service.daemon !== undefined) this.#options.setProcess('stop', service.daemon.process, ctx);
  }

  /** Returns false if the machine must stay on. Simplified: no service and no pod gets time to end. */
  shutDown(how: 'reboot' | 'poweroff', ctx: Context): boolean {
    const { setPower, mayStayOff } = this.#options;
    if (how === 'poweroff' && !mayStayOff()) return false;
    this.#kernel.after(SHUTDOWN_US, () => setPower('switchOff', ctx));
    if (how === 'reboot')
      this.#kernel.after(REBOOT_US, () => this.#kernel.machines.includes(this.#machine) && setPower('switchOn', ctx));
    return true;
  }

  refusal(name: string): string | undefined {
    const { load } = this.unit(name);
    if (load === 'loaded') return undefined;
    return `Unit ${name}.service ${{ 'not-found': 'not found', masked: 'is masked', 'bad-setting': 'has a bad unit file setting' }[load]}.`;
  }

  /** Whether the unit starts at a boot. */
  isEnabled(name: string): boolean {
    const files = hostReader(this.#machine);
    return BOOT_TARGETS.some(
      (target) => files.linkTarget(`${ADMIN_UNITS}/${target}.wants/${name}.service`) !== undefined,
    );
  }

  /** Returns the links that it has created, each with its target. */
  enable(name: string): readonly (readonly [link: string, target: string])[] {
    const { sources, values } = readUnit(hostReader(this.#machine), name);
    const target = sources[0]?.path ?? '';
    const files = this.#files();
    const created = (values.get('WantedBy') ?? [])
      .flatMap((line) => line.split(/\s+/))
      .flatMap((wanter) => {
        makeFolders(files, `${ADMIN_UNITS}/${wanter}.wants`);
        const link = `${ADMIN_UNITS}/${wanter}.wants/${name}.service`;
        return files.symbolicLink(target, link).ok ? [[link, target] as const] : [];
      });
    this.reload();
    return created;
  }

  /** Returns the links that it has removed. */
  disable(name: string): readonly string[] {
    const files = this.#files();
    const folders = hostReader(this.#machine).list(ADMIN_UNITS);
    const links = folders
      .filter((folder) => folder.endsWith('.wants'))
      .map((folder) => `${ADMIN_UNITS}/${folder}/${name}.service`);
    const removed = links.filter((link) => files.remove(link).ok);
    this.reload();
    return removed;
  }

  /** Why systemd would not start the daemon with this process. */
  refusalOfProcess(process: string): string | undefined {
    const daemon = this.#options.daemons.find((each) => each.process === process);
    return daemon && this.refusal(daemon.unit);
  }

  #register(daemon: Daemon, cause: Context | undefined): void {
    this.#known.add(daemon);
    const { process: name, unit } = daemon;
    const isWanted = (): boolean =>
      daemon.waitsAtBoot?.() !== true && this.isEnabled(unit) && this.refusal(unit) === undefined;
    this.#kernel.start(this.#machine, { name, isWanted, run: (sim) => this.service(unit).start(sim) }, cause);
  }

  #isInUse(name: string): boolean {
    return (this.#services.get(name)?.state ?? 'dead') !== 'dead';
  }

  #daemonOf(name: string): Daemon | undefined {
    return this.#options.daemons.find(({ unit }) => unit === name);
  }

  #files(): Files {
    const { clock } = this.sim;
    return filesOf(hostFiles(this.#machine), { nowS: clock.calendar.dateUs(clock.nowUs) / 1e6 });
  }
}
