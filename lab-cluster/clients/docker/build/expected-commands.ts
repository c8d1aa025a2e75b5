// Decides which missing commands of a RUN step the real image may have. They get a stand-in for the time of the step.
// Others are not found.
import { mayBeCreated } from '../../../components/node/images/built/built-image.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { putFile, UNKNOWN_PROGRAM } from '../../../components/node/runtime/image-files.ts';
import { isMisspelt, namedCommands } from '../../../components/node/runtime/named-commands.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Files } from '../../../unix/files/files.ts';
import type { Volume } from '../../../unix/files/volume.ts';
import type { Bytes } from '../../../unix/program.ts';
import { programFile, programNameOf } from '../../../unix/system/executable.ts';
import { PACKAGE_MANAGERS } from './packages.ts';
import { filesOfStage, folderOfStage, mayExist, type Stage } from './stage.ts';

const STAND_IN = `${programFile(UNKNOWN_PROGRAM)}for one step`;
/** The commands of known bases that their image files leave out. */
const FURTHER_COMMANDS: readonly (readonly [base: RegExp, commands: RegExp])[] = [
  [
    /\/(?:python|node|perl|ruby|php):(?!.*(?:slim|alpine))/,
    /^(?:git|gcc|g\+\+|cc|make|unzip|xz|patch|gpg|ssh|openssl|python3|ps|file|bzip2)$/,
  ],
  [/\/python:/, /^(?:python|pip)[\d.]+$/],
  [/\/node:/, /^corepack$/],
  [/\/(?:php|wordpress):/, /^(?:docker-php-[\w-]+|pecl|php|a2(?:en|dis)\w+)$/],
  [/alpine|\/(?:python|node|nginx|php):/, /^update-ca-certificates$/],
];
/** Scripts that only start a tool for builds. */
const LAUNCHERS = /\/(?:mvnw|gradlew|configure)$/;

export function mayHaveCommand(stage: Stage, name: string): boolean {
  if (isMisspelt(name) || PACKAGE_MANAGERS.includes(name)) return false;
  const { base, unknowns } = stage.recipe;
  const isOfBase =
    stage.base.contents === 'any' || FURTHER_COMMANDS.some(([bases, names]) => bases.test(base) && names.test(name));
  const isInstalled = unknowns.places.some((place) => /\/s?bin$|\/node_modules$/.test(place));
  return isOfBase || isInstalled || mayBeCreated(unknowns, `/usr/local/bin/${name}`);
}

export class ExpectedCommands {
  readonly #volume: Volume;
  readonly #files: Files;
  readonly #folders: readonly string[];
  readonly #names: readonly string[];
  /** What each path had before it got a stand-in. */
  readonly #replaced = new Map<Bytes, Bytes | undefined>();

  /** `path`: the variable PATH. */
  constructor(stage: Stage, volume: Volume, argv: readonly string[], path: string) {
    this.#volume = volume;
    this.#files = filesOfStage({ volume });
    this.#folders = path.split(':');
    const names = namedCommands(argv.length === 3 ? [...argv.slice(0, 2), `${argv[2]}\n`] : argv);
    const scripts = names
      .flatMap((name) => this.#read(this.#pathOf(stage, name)) ?? [])
      .filter((content) => content.startsWith('#!'));
    this.#names = [...names, ...scripts.flatMap((script) => namedCommands(['sh', toText(script)]))];
  }

  /** Call it again when the stage has more unknown files. */
  update(stage: Stage): void {
    for (const name of this.#names) {
      const path = this.#pathOf(stage, name);
      const content = this.#read(path);
      if (content === undefined) {
        if (
          !(name.includes('/') ? mayExist(stage, toText(path)) : mayHaveCommand(stage, name)) ||
          this.#files.facts(path).ok
        )
          continue;
        putFile(this.#volume, path, STAND_IN, 0o755);
      } else if (programNameOf(content) === undefined && (content.startsWith('\x7fELF') || LAUNCHERS.test(path)))
        this.#files.writeFile(path, STAND_IN);
      else continue;
      this.#replaced.set(path, content);
    }
  }

  restore(): void {
    for (const [path, content] of this.#replaced) {
      if (this.#read(path) !== STAND_IN) continue;
      if (content === undefined) this.#files.remove(path);
      else this.#files.writeFile(path, content);
    }
  }

  /** Where the command is, or where its stand-in belongs. */
  #pathOf(stage: Stage, name: string): Bytes {
    if (name.includes('/')) return toBytes(cleanPath(name.startsWith('/') ? name : `${folderOfStage(stage)}/${name}`));
    return (
      this.#folders.map((folder) => toBytes(`${folder}/${name}`)).find((path) => this.#files.facts(path).ok) ??
      toBytes(`/usr/bin/${name}`)
    );
  }

  #read(path: Bytes): Bytes | undefined {
    const content = this.#files.readFile(path);
    return content.ok ? content.value : undefined;
  }
}
