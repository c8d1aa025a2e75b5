// Describes an image of the user's project. Its program runs only if the simulation has all that it needs. Otherwise a
// placeholder runs, with the user, the variables, the command and the ports of the Dockerfile.
import { builtDefinition } from '../../../components/node/images/built/built-definition.ts';
import { mayBeCreated, SCRATCH, splitVariable } from '../../../components/node/images/built/built-image.ts';
import { EVERYDAY_COMMANDS, isDistroless } from '../../../components/node/images/distroless.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { unlistedImage } from '../../../components/node/images/unlisted-image.ts';
import { accountOf, type Stage } from '../build/stage.ts';
import { withAssumedPages } from './assumed-pages.ts';
import { packageScript } from './package-script.ts';
import { portEvidence } from './port-evidence.ts';
import { lenientBuild } from './lenient-build.ts';
import type { ProjectOrder } from './project-order.ts';
import { keptConditions, placeholderFailure, whatRuns } from './what-runs.ts';

/** Common bases that set no user. */
const ROOT_BASES =
  /^(?:scratch$|mcr\.microsoft\.com\/dotnet\/(?!.*(?:chiseled|distroless))|docker\.io\/library\/(?:alpine|amazoncorretto|busybox|caddy|debian|eclipse-temurin|golang|httpd|maven|nginx|node|openjdk|php|python|ruby|rust|tomcat|ubuntu)[:@])/;
/** Bases that add no bash to Alpine. */
const ALPINE_BASES = /^docker\.io\/library\/(?:alpine[:@]|(?:golang|httpd|nginx|node|python|ruby):[\w.-]*alpine)/;
/** Every distribution has them. A rehearsal relies on a preStop hook only if the image is known to have its program. */
const FOR_HOOKS = ['sh', '/bin/sh', 'sleep', '/bin/sleep'];

/** Undefined if nothing can be said about the image. */
export function buildProjectImage(order: ProjectOrder): ImageDefinition | undefined {
  const stage = lenientBuild(order);
  if (stage === undefined) return undefined;
  const { settings } = stage.recipe;
  const account = settings.user === '' ? undefined : accountOf(stage, settings.user);
  const recipe = { ...withAssumedPages(stage, order.use.probedPaths), ...(account && { account }) };
  // The Dockerfile may have installed what its base lacks.
  const { lacks: _, ...built } = builtDefinition(recipe, stage.base);
  const runs = whatRuns(built, stage, order);
  const command = [...(settings.entrypoint ?? []), ...(settings.cmd ?? [])];
  const script = packageScript(command, built, order.context);
  const project = {
    ...order.origin,
    runs,
    command,
    ...(lacksEntrypoint(stage) && { lacksEntrypoint: true as const }),
    ...(lacksBash(stage, order) && { probablyLacks: { bash: 'sh' } }),
    ...(script !== undefined && { script }),
    ...portEvidence(stage, command, order, script),
  };
  if (runs !== 'placeholder') return { ...built, ...userOf(built, stage), project };
  const conditions = [placeholderFailure(built, stage, order) ?? [], keptConditions(built, stage, order)].flat();
  return {
    ...unlistedImage(order.repository),
    ...(conditions.length > 0 && { conditions }),
    ...userOf(built, stage),
    // Simplified: every user may write to the working folder.
    ...(built.workingDir !== undefined && { workingDir: built.workingDir, files: { [`${built.workingDir}/`]: '' } }),
    env: Object.fromEntries(settings.env.map(splitVariable)),
    volumes: settings.volumes,
    tools: recipe.base !== SCRATCH && ROOT_BASES.test(recipe.base) ? FOR_HOOKS : [],
    lacks: Object.fromEntries(lackingCommands(stage, order).map((name) => [name, ''])),
    project,
  };
}

/** False if the base is unknown, because it may bring an entry point. */
function lacksEntrypoint({ recipe, base }: Stage): boolean {
  const { entrypoint } = recipe.settings;
  if (entrypoint !== undefined) return entrypoint.length === 0;
  // The start script of Node's image passes options to node.
  const hasStartScript = base.tools.includes('docker-entrypoint.sh') || base.repository === 'docker.io/library/node';
  if (base.entrypoint !== undefined || hasStartScript) return false;
  return base.args === 'command';
}

function userOf({ user, userName }: ImageDefinition, { recipe }: Stage): Pick<ImageDefinition, 'user' | 'userName'> {
  // An unknown base may set the variable in `USER $APP_UID`.
  const hasUser = recipe.history.some(({ instruction }) => /^USER\b/i.test(instruction));
  if (hasUser && /^(?::|$)/.test(recipe.settings.user)) return {};
  if (user === undefined && !hasUser && ROOT_BASES.test(recipe.base)) return { user: { uid: 0, gid: 0 } };
  return { ...(user && { user }), ...(userName !== undefined && { userName }) };
}

/** An image without a distribution has no shell, unless the Dockerfile copies one. */
function lackingCommands(stage: Stage, { text }: ProjectOrder): readonly string[] {
  const { base, unknowns } = stage.recipe;
  if ((base !== SCRATCH && !isDistroless(base, base)) || /busybox|^COPY.* \/ \/$/im.test(text)) return [];
  const copied = { steps: [], places: unknowns.places.filter((place) => place !== '/') };
  return EVERYDAY_COMMANDS.filter(
    (name) =>
      !text.includes(`bin/${name} `) &&
      !['/bin', '/usr/bin'].some((folder) => mayBeCreated(copied, `${folder}/${name}`)),
  );
}

/** Any package may depend on bash, and any script may install it. */
function lacksBash({ recipe }: Stage, { text }: ProjectOrder): boolean {
  const mayAddIt =
    /bash|\bapk\b|^(?:RUN|\s).*\b(?:a?sh|make)\b|(?:^RUN|&&|;)\s+[\w.-]*\/|^(?:COPY|ADD).* \/(?:usr\/?)?(?:local\/?)?(?:bin\/?)?\s*$/im;
  // The full name of a base with a digest has no tag, so the line with that digest must supply it.
  const [repository, digest] = recipe.base.split('@');
  const tag = digest && text.split(`@${digest}`)[0]?.match(/:[\w.-]+$/)?.[0];
  return ALPINE_BASES.test(tag ? repository + tag : recipe.base) && !mayAddIt.test(text.replace(/^#.*/gm, ''));
}
