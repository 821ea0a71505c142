<script setup lang="ts">
import { watch } from 'vue'
import { Problem } from '../../api/call'
import { url } from '../../api/routes'
import type { ElectionDesk, FoundElector, NamedCandidate, NominatedBy, Post, VoteView } from '../../api/types'
import ElectorPicker from '../../decisions/electors/ElectorPicker.vue'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import SelectField from '../../forms/SelectField.vue'
import TextField from '../../forms/TextField.vue'
import { t } from './words'

/** Nominates the candidates of all posts (提名), in the order of the ballot paper. */
const props = defineProps<{ election: ElectionDesk; vote: VoteView }>()
const emit = defineEmits<{ done: [] }>()

const MIN_NOMINATORS = 10
const form = useForm({
  draft: `nominations ${props.vote.vote_id}`,
  tabOnly: true,
  initial: () => ({ nominees: props.election.candidates.map(each => ({ ...each })) }),
})
const { values } = form
const posts = () => props.vote.posts ?? []
const nomineesFor = (post: Post): NamedCandidate[] => values.nominees.filter(each => each.post === post)

// Clear the errors when the seats or posts change, because the refused list may then be valid.
watch(
  () => JSON.stringify([props.election.seats, posts()]),
  () => Object.assign(form, { error: '', fieldErrors: {} }),
)

function add(post: Post, { person_id, name }: FoundElector) {
  values.nominees.push({ person_id, name, post, nominated_by: '', nominators: MIN_NOMINATORS })
}

function remove(nominee: NamedCandidate) {
  values.nominees = values.nominees.filter(each => each !== nominee)
}

/** Return who has to leave the election committee before this person can stand, as a sentence; empty if nobody. */
function describeConflict({ person_id, name }: NamedCandidate): string {
  const { seats } = props.election
  if (seats.some(seat => seat.person_id === person_id)) return t.isMember(name)
  const related = seats.find(({ relatives }) => relatives?.some(each => each.person_id === person_id))
  return related ? t.isRelative(name, related.name) : ''
}

/** Rethrow the server's refusal with the member's name, if it is about a relative found in the register. */
function explainRefusal(error: unknown): never {
  const member = error instanceof Problem && props.election.seats.find(each => each.person_id === error.faults.member)
  throw member && !values.nominees.some(describeConflict) ? new Error(t.hasRelative(member.name)) : error
}

async function publish() {
  const short = posts().filter(({ post, seats }) => nomineesFor(post).length <= seats)
  if (short.length) throw new FieldErrors(Object.fromEntries(short.map(({ post, seats }) => [post, t.tooFew(seats)])))
  const candidates = posts()
    .flatMap(({ post }) => nomineesFor(post))
    .map(({ person_id, post, nominated_by, nominators }) => ({
      person_id,
      post,
      nominated_by: nominated_by as NominatedBy,
      nominators: nominated_by === 'electors' ? nominators : 0,
    }))
  await form.post(url('/elections/{election_id}/candidates', props.election), { candidates }).catch(explainRefusal)
  emit('done')
}
</script>

<template>
  <AppForm :form="form" :action="publish" :submit-label="t.publishCandidates" :secondary="vote.candidates.length > 0">
    <p v-if="!election.is_by_election">{{ t.includeWomen }}</p>
    <FormField v-for="{ post, seats } in posts()" :key="post" :name="post" :label="t.nomineesFor(post, seats)" group>
      <ol class="ruled-list">
        <li v-for="each in nomineesFor(post)" :key="each.person_id">
          <div class="nominee">
            <strong>{{ each.name }}</strong>
            <button type="button" class="button plain" :aria-label="t.removeName(each.name)" @click="remove(each)">
              {{ t.remove }}
            </button>
            <SelectField
              v-model="each.nominated_by"
              class="source"
              :label="t.whoNominated(each.name)"
              hide-label
              :options="t.nominatedBy"
              required
            >
              <option value="">{{ t.chooseSource }}</option>
            </SelectField>
          </div>
          <TextField
            v-if="each.nominated_by === 'electors'"
            v-model="each.nominators"
            :label="t.nominators"
            type="number"
            :min="MIN_NOMINATORS"
            required
          />
          <p v-if="describeConflict(each)" class="caution" role="status">{{ describeConflict(each) }}</p>
        </li>
      </ol>
      <ElectorPicker
        :community="election.community"
        :roll-id="vote.roll_kind === 'representatives' ? null : vote.roll!.roll_id"
        :label="t.addCandidate(post)"
        :exclude="nomineesFor(post).map(each => each.person_id)"
        @picked="add(post, $event)"
      />
    </FormField>
  </AppForm>
</template>

<style scoped>
fieldset + fieldset {
  margin-top: var(--gap-4);
}
fieldset > :deep(legend) {
  font-size: var(--size-l);
}
.nominee {
  display: grid;
  align-items: center;
  gap: 0 var(--gap-2);
  grid-template-columns: minmax(0, 1fr) auto;
}
.source {
  grid-column: 1 / -1;
}
@media (min-width: 40rem) {
  .nominee {
    grid-template-columns: minmax(0, 1fr) 18rem auto;
  }
  .source {
    grid-area: 1 / 2;
  }
}
</style>
