import { useOnward } from '../../app/caption-bar/use-onward.ts'
import { Hall } from './Hall.tsx'

/** The viewer's own cluster before an audience. */
export const OwnHall = () => <Hall onward={useOnward()} />
