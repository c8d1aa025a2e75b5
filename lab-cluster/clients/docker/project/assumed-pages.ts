// Gives a web server the pages that a step which did not run, such as `npm run build`, has probably made.
import { type ImageRecipe, mayBeCreated } from '../../../components/node/images/built/built-image.ts';
import { layerOf } from '../../../components/node/images/built/image-documents.ts';
import { cleanPath } from '../../../components/node/images/conditions/start-paths.ts';
import { putFile } from '../../../components/node/runtime/image-files.ts';
import { Volume } from '../../../unix/files/volume.ts';
import { changedEntries, filesOfStage, type Stage } from '../build/stage.ts';

const PAGE = 'kubelab did not build this page, and assumes that the image has it.\n';
const USUAL_ROOTS = ['/usr/share/nginx/html', '/usr/local/apache2/htdocs'];

/** A probed path without an extension is a route, which only the configuration can add. */
export function withAssumedPages(stage: Stage, probedPaths: readonly string[]): ImageRecipe {
  const { recipe, base } = stage;
  if (base.server === undefined) return recipe;
  const configurations = recipe.layers
    .flatMap(({ entries }) => entries)
    .filter(({ path }) => path.startsWith('/etc/nginx/'));
  const named = configurations.flatMap(({ content }) =>
    [...content.matchAll(/\b(?:root|alias)\s+"?(\/[\w./-]*)/g)].map(([, root]) => root),
  );
  const files = filesOfStage(stage);
  // A mounted configuration may name any folder that the Dockerfile has filled.
  const filled = recipe.unknowns.places.filter(
    (place) => /html|www|dist|build|public|app$/.test(place) && !place.includes('.'),
  );
  const roots = [...USUAL_ROOTS.filter((root) => files.facts(root).ok), ...named, ...filled];
  const pages = [
    'index.html',
    ...probedPaths.filter((path) => /\.\w+$|\/$/.test(path)).map((path) => path.replace(/\/$/, '/index.html')),
  ];
  const volume = new Volume({ base: stage.volume });
  for (const path of roots.flatMap((root) => pages.map((page) => cleanPath(`${root}/${page}`))))
    if (mayBeCreated(recipe.unknowns, path) && !files.facts(path).ok) putFile(volume, path, PAGE, 0o644);
  const entries = changedEntries(stage.volume, volume);
  return entries.length === 0 ? recipe : { ...recipe, layers: [...recipe.layers, layerOf(entries)] };
}
