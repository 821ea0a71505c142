<script setup lang="ts">
import { computed, nextTick, onMounted, ref, watch } from 'vue'
import { url } from '../../api/routes'
import type { BoxCount, CountDesk, NamedElector, Post, VoteView } from '../../api/types'
import AppForm from '../../forms/AppForm.vue'
import { FieldErrors, useForm } from '../../forms/form'
import FormField from '../../forms/FormField.vue'
import Photos from '../../media/Photos.vue'
import { upload } from '../../outbox/delivery'
import { isUnopened, otherSealedBoxes, sheetName } from './countDesk'
import FigureField from './FigureField.vue'
import { paperParts } from './paper'
import {
  findFaults,
  PAPER_COUNTS,
  toTotals,
  toTypedSheet,
  validPapers,
  votesOfPart,
  writeInField,
  type TypedWriteIn,
} from './sheet'
import { t } from './words'
import WriteInPicker from './WriteInPicker.vue'

/** One person's entry of a box's signed tally sheet, in the order of the sheet. */
const props = defineProps<{ vote: VoteView; desk: CountDesk; box: BoxCount }>()
const emit = defineEmits<{ done: []; cancel: [] }>()

const parts = computed(() => paperParts(props.vote))
const form = useForm({
  draft: `box-totals ${props.vote.vote_id} ${props.box.number} ${props.box.replaced?.length ?? 0}`,
  initial: () => toTypedSheet(parts.value, props.box.mine),
  files: ['photos'],
})
const { values, files } = form
const element = ref<HTMLElement>()

const valid = computed(() => validPapers(values))
const faults = computed(() => {
  const canMix = isUnopened(props.box) && otherSealedBoxes(props.desk, props.box).some(isUnopened)
  return findFaults(values, { parts: parts.value, atMost: props.box.at_most, canMix })
})
const figure = (name: string, label: string, compared = name) => ({
  name,
  label,
  fault: faults.value[name],
  differs: !!props.box.differences?.includes(compared),
})
const writeInsFor = (post: Post | null): TypedWriteIn[] => values.write_ins.filter(each => each.post === post)

const clearFieldErrors = () => (form.fieldErrors = {})
// Clear all errors on any edit: a wrong sum is often corrected in a field other than the one with the error.
watch([values, files], clearFieldErrors)
// The refused totals may become valid once a colleague enters or mixes a box.
watch([() => props.box.stage, () => props.box.at_most], clearFieldErrors)
onMounted(() => element.value?.querySelector('input')?.focus())

async function addWriteIn(post: Post, { person_id, name }: NamedElector): Promise<void> {
  const added = { post, person_id, name, votes: '' }
  values.write_ins.push(added)
  await nextTick()
  element.value?.querySelector<HTMLElement>(`[data-write-in="${writeInField(added)}"]`)?.focus()
}

function removeWriteIn(writeIn: TypedWriteIn): void {
  values.write_ins = values.write_ins.filter(each => each !== writeIn)
}

async function enter(): Promise<void> {
  // Check only the sums here. The boxes' state on this page may be stale, so the server checks that.
  const sumFaults = findFaults(values, { parts: parts.value, atMost: Infinity, canMix: false })
  if (Object.keys(sumFaults).length) throw new FieldErrors(sumFaults)
  const evidence: string[] = []
  for (const photo of files.photos) evidence.push(await upload(photo, photo.bytes))
  const totals = { box: props.box.number, ...toTotals(values, parts.value), evidence }
  await form.post(url('/votes/{vote_id}/boxes/totals', props.vote), totals)
  emit('done')
}
</script>

<template>
  <AppForm class="totals" :form="form" :action="enter" :submit-label="t.submitTotals" @cancel="emit('cancel')">
    <p class="soft">{{ t.enterHow(sheetName(desk.items, box)) }}</p>
    <div ref="element" class="stack">
      <div class="figures">
        <FigureField
          v-for="name in PAPER_COUNTS"
          :key="name"
          v-model="values[name]"
          v-bind="figure(name, t.figures[name])"
        />
        <p v-if="valid >= 0" class="sum">{{ t.validAre(valid) }}</p>
      </div>
      <fieldset v-for="part in parts" :key="part.post ?? ''" class="figures">
        <legend class="label">{{ part.post ? t.postSeats(t.posts[part.post], part.seats) : t.votes }}</legend>
        <FigureField
          v-for="{ code, name } in part.options"
          :key="code"
          v-model="values.votes[code]"
          v-bind="figure(code, name)"
        />
        <FigureField
          v-for="writeIn in writeInsFor(part.post)"
          :key="writeIn.person_id"
          v-model="writeIn.votes"
          v-bind="figure(writeInField(writeIn), t.writtenIn(writeIn.name), 'write_ins')"
          :data-write-in="writeInField(writeIn)"
        >
          <p>
            <button type="button" class="button plain" @click="removeWriteIn(writeIn)">
              {{ t.remove(writeIn.name) }}
            </button>
          </p>
        </FigureField>
        <p v-if="valid >= 0" class="sum">{{ t.sumSoFar(votesOfPart(values, part), valid * part.seats) }}</p>
        <WriteInPicker
          v-if="part.post"
          :community="vote.community"
          :known="desk.write_ins?.filter(({ post }) => post === part.post) ?? []"
          :exclude="writeInsFor(part.post).map(({ person_id }) => person_id)"
          @picked="addWriteIn(part.post, $event)"
        />
      </fieldset>
    </div>
    <FormField name="evidence" :label="t.photo" :optional="box.stage !== 'sealed'" group>
      <Photos v-model="files.photos" :label="t.addPhoto" compact />
    </FormField>
  </AppForm>
</template>

<style scoped>
.totals {
  max-width: 30rem;
}
.figures {
  display: grid;
  gap: var(--gap-1);
}
.sum {
  color: var(--ink-soft);
  font-variant-numeric: tabular-nums;
  text-align: right;
}
</style>
