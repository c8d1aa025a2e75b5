// The styles of the pages Hand in and Teach.
import { addStyles } from '../../theme/styles.ts';
import styles from './styles.css' with { type: 'text' };

addStyles(styles);
