import { entry, servers } from '../../../../core/scenario/target-builders.ts'
import { removeLeader } from '../../../library/members.ts'
import { choice, type Lesson, scene, stop } from '../../lesson.ts'

const { settings, script } = removeLeader.scenario

export const leaderRemovesItself: Lesson = {
  id: 'leader-removes-itself',
  title: 'Can a leader remove itself?',
  about: 'Leading a cluster without being part of it',
  chapter: 'Growing up',
  minutes: 2,
  picture: 'f0 f2 f2 L2 f2',
  cures: 'The leader must hand over before it can be removed.',
  scenes: [
    scene(
      { seed: 6, settings, script },
      stop(199, 'S1 leads a cluster of five. Its machine is old, so **S1 will be removed**.', {
        points: servers(1),
        shows: ['logs'],
        claims: { leaders: [1] },
      }),
      stop(215, 'S1 writes the change into its log. From now on, only **S2 to S5** are members.', {
        points: entry(3, 1),
        shows: ['logs'],
        question: choice(
          'Does S1 count its own copy of this entry?',
          ['Yes', 'S1 is no longer a member. It needs copies on three of the four members.'],
          ['No', 'S1 is no longer a member. It needs copies on three of the four members.', 'right'],
        ),
        claims: { leaders: [1], stored: { index: 3, term: 1, on: [1] } },
      }),
      stop(
        228,
        'S1 **still leads**, though it is no longer a member. It sends the entry to S2, S3, S4 and S5.',
        {
          points: servers(1),
          shows: ['logs'],
          claims: { leaders: [1], committed: 2 },
        },
      ),
      stop(
        247,
        'Three members have told S1 that they have the entry. It is committed, and **S1 stops leading**.',
        {
          points: [...servers(1), ...entry(3, 2, 3, 4, 5)],
          shows: ['logs'],
          claims: { leaders: [], committed: 3 },
        },
      ),
      stop(
        445,
        'The members heard no leader, so they held an election. **S4 leads** now, and S1 can be switched off.',
        {
          points: servers(4),
          shows: ['logs'],
          claims: { leaders: [4] },
        },
      ),
    ),
  ],
}
