// The styles of the lesson page. All colours and font sizes come from the theme of VS Code.
import { addStyles } from '../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
