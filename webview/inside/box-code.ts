// Entry of the code that draws open boxes. It is a script of its own, so that the first paint of the view does not wait
// for it.
export { boxFile } from '../../lab-cluster/pictures/inside/box-file.ts';
export { whatIfFile } from '../../lab-cluster/pictures/inside/what-if/what-if-file.ts';
export { FilmScreens } from '../film/film-screen.ts';
export { BoxScreens } from './box-screen.ts';
export { requestFile } from '../../lab-cluster/pictures/request/request-file.ts';
export { RequestScreens } from './request/request-screen.ts';
