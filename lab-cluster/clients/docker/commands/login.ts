// `login` and `logout`: keep a login for the simulated registry in the file that docker or podman has for that.
import type { Task } from '../../../base/sim/sim.ts';
import { encodeBase64 } from '../../../base/text/base64.ts';
import { hashPassword, PUBLIC_PROJECT, REGISTRY_HOST } from '../../../components/node/images/built/image-registry.ts';
import { makeFolders } from '../../../components/node/make-folders.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { type Call, type DockerCommand, flagValue, hasFlag, say, warn } from '../command.ts';
import { DAEMON, EngineError } from '../engine.ts';
import { loginFileOf, readLoginFile } from '../remote-images.ts';
import { needCluster } from './transfers.ts';

const MAX_LINE_BYTES = 4_096;

export const login: DockerCommand = {
  names: ['login'],
  summary: `Log in to ${REGISTRY_HOST}`,
  operands: '[SERVER]',
  flags: ['u|username=', 'p|password=', 'password-stdin'],
  *run(call) {
    const { tool, host, catalogue } = call;
    if (hasFlag(call, 'password-stdin') && !call.flags.has('username'))
      throw new EngineError('Must provide --username with --password-stdin');
    // Simplified: it exits with 0, so that a tutorial's script reaches its push.
    if (serverOf(call) !== REGISTRY_HOST) {
      yield* warn(
        call,
        `kubelab: you are not logged in to ${serverOf(call)}: that login is not simulated, and no password was sent or checked. Do not type a real one here.\nkubelab: "${tool} push" needs no login, and its images stay in the simulation. Only ${REGISTRY_HOST} checks logins.`,
      );
      return 0;
    }
    needCluster(call);
    if (tool === 'docker' && call.flags.has('password'))
      yield* warn(call, 'WARNING! Using --password via the CLI is insecure. Use --password-stdin.');
    const user = flagValue(call, 'username') ?? (yield* ask(call, 'Username: '));
    const password =
      flagValue(call, 'password') ??
      (yield* hasFlag(call, 'password-stdin') ? readLine(call, () => {}) : ask(call, 'Password: '));
    const account = { user, passwordHash: hashPassword(password) };
    const isNew =
      !catalogue.registry.hasAccount(user) &&
      /^[a-z0-9]+(?:[._-][a-z0-9]+)*$/.test(user) &&
      user !== PUBLIC_PROJECT &&
      password !== '';
    if (isNew && host.change({ type: 'registry', change: 'account', login: account }))
      yield* warn(
        call,
        `kubelab: the first login has created the account ${user}. Its private images are named ${REGISTRY_HOST}/${user}/NAME.`,
      );
    if (!catalogue.registry.accepts(account))
      throw new EngineError(
        `${DAEMON}login attempt to https://${REGISTRY_HOST}/v2/ failed with status: 401 Unauthorized`,
        `logging into "${REGISTRY_HOST}": invalid username/password`,
      );
    storeLogins(call, {
      ...readLoginFile(call, loginFileOf(call)).auths,
      [REGISTRY_HOST]: { auth: encodeBase64(`${user}:${password}`) },
    });
    return yield* say(call, tool === 'docker' ? 'Login Succeeded' : 'Login Succeeded!');
  },
};

export const logout: DockerCommand = {
  names: ['logout'],
  summary: 'Forget the login for a registry',
  operands: '[SERVER]',
  flags: [],
  run(call) {
    const server = serverOf(call);
    const { auths } = readLoginFile(call, loginFileOf(call));
    if (call.tool === 'docker' && server !== REGISTRY_HOST && !Object.hasOwn(auths, server))
      return say(call, `Not logged in to ${server}`);
    if (call.tool === 'podman' && !Object.hasOwn(auths, server)) throw new EngineError(`not logged into ${server}`);
    storeLogins(call, Object.fromEntries(Object.entries(auths).filter(([name]) => name !== server)));
    return say(call, `${call.tool === 'docker' ? 'Removing' : 'Removed'} login credentials for ${server}`);
  },
};

function serverOf({ operands: [server = 'docker.io'] }: Call): string {
  return server.replace(/^https?:\/\//, '').replace(/\/.*/, '');
}

function storeLogins(call: Call, auths: object): void {
  const [{ files }, path] = [call.process, loginFileOf(call)];
  if (path.lastIndexOf('/') > 0) makeFolders(files, path.slice(0, path.lastIndexOf('/')));
  files.writeFile(path, toBytes(`${JSON.stringify({ ...readLoginFile(call, path), auths }, undefined, '\t')}\n`));
  files.changeMode(path, 0o600);
}

/** The terminal shows a name while it is typed, but no password. */
function* ask(call: Call, prompt: 'Username: ' | 'Password: '): Task<string> {
  const terminal = call.process.descriptors.get(0)?.terminal;
  if (terminal === undefined)
    throw new EngineError(
      'error: cannot perform an interactive login from a non TTY device',
      'getting username and password: no terminal',
    );
  terminal.show(prompt);
  if (prompt === 'Username: ') return yield* readLine(call, () => {});
  terminal.isRaw = true;
  return yield* readLine(call, () => {
    terminal.isRaw = false;
    terminal.show('\n');
  });
}

function* readLine({ process }: Call, onEnd: () => void): Task<string> {
  let line = '';
  let key = yield* process.read(1);
  for (; !['', '\r', '\n', '\x03'].includes(key) && line.length < MAX_LINE_BYTES; key = yield* process.read(1))
    line = key === '\x7f' ? line.slice(0, -1) : line + key;
  onEnd();
  if (key === '\x03') throw new EngineError('login was cancelled', undefined, 130);
  return toText(line);
}
