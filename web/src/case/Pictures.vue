<script setup lang="ts">
import { computed, defineAsyncComponent, ref } from 'vue'
import { allows } from '../api/steps'
import type { CaseView, EvidenceFile } from '../api/types'
import CasePhoto from '../media/CasePhoto.vue'
import { ActionForm } from '../steps/lazyForm'
import BarForm from './bar/BarForm.vue'
import { groupFilesByStage } from './pictures'
import { t } from './words'

/** A case's files, grouped by stage. With `view`, it also offers to remove, replace or publish them. */
const props = defineProps<{ files: EvidenceFile[]; view?: CaseView | null; isLead?: boolean }>()
const emit = defineEmits<{ done: [] }>()

const Player = defineAsyncComponent(() => import('./voice/Player.vue'))
const SummaryForm = defineAsyncComponent(() => import('./voice/SummaryForm.vue'))

const sounds = computed(() => props.files.filter(({ kind }) => kind === 'sound'))
const hasRecording = computed(() => sounds.value.some(({ stage }) => stage === 'report'))
const groups = computed(() => groupFilesByStage(props.files))
const expiredCount = computed(() => props.files.filter(({ deleted_at }) => deleted_at).length)
const lostCount = computed(() => props.files.filter(({ url, deleted_at }) => !url && !deleted_at).length)
const isAllowed = (step: string) => !!props.view && allows(props.view, step)
/** A case's own evidence includes the lead department's result photos, but not the co-handlers'. */
const isCaseEvidence = ({ media_id }: EvidenceFile) => props.view!.evidence.some(file => file.media_id === media_id)
const canPublish = (file: EvidenceFile) => file.kind === 'photo' && isAllowed('release_picture') && isCaseEvidence(file)
const canReplace = (file: EvidenceFile) =>
  file.stage === 'result' &&
  isAllowed('correct_result') &&
  props.isLead &&
  file.cycle === props.view!.cycle &&
  isCaseEvidence(file)
/** The step whose form is open, and the file that it applies to. */
const selection = ref<{ step: string; media_id: string } | null>(null)
const openForm = (step: string, { media_id }: EvidenceFile) => (selection.value = { step, media_id })
/** The case and the selected file, as `ActionForm` takes them. */
const formSubject = computed(() => {
  const { step, media_id } = selection.value!
  const hasMediaField = ['remove_evidence', 'correct_result'].includes(step)
  return { ...props.view, ...(hasMediaField ? { fixed: { media: media_id } } : { media_id }) }
})

/** Whether removing the selected file would leave the report empty. */
const emptiesReport = computed(
  () =>
    selection.value?.step === 'remove_evidence' &&
    !props.view?.text &&
    props.files.filter(({ stage }) => stage === 'report').length === 1,
)

function onDone() {
  selection.value = null
  emit('done')
}
</script>

<template>
  <div v-if="groups.length || hasRecording" class="pictures">
    <figure v-for="group in groups" :key="group.label">
      <figcaption class="soft">{{ group.label }}</figcaption>
      <ul>
        <li
          v-for="(file, index) in group.files"
          :key="file.media_id"
          :class="{ chosen: file.media_id === selection?.media_id, sound: file.kind === 'sound' }"
        >
          <a v-if="file.kind === 'document'" :href="file.url!" target="_blank" rel="noreferrer" class="document">
            {{ t.document }}
          </a>
          <video
            v-else-if="file.kind === 'video'"
            :src="file.url!"
            :poster="file.poster_url ?? undefined"
            :aria-label="t.picture(group.label, index + 1)"
            controls
            preload="none"
          />
          <Player v-else-if="file.kind === 'sound'" :file="file" :number="sounds.indexOf(file) + 1" />
          <CasePhoto v-else :file="file" :label="t.picture(group.label, index + 1)" />
          <div class="file-actions">
            <button
              v-if="isAllowed('remove_evidence') && file.stage === 'report'"
              type="button"
              class="button plain unprinted"
              :aria-label="t.removeFile(index + 1)"
              @click="openForm('remove_evidence', file)"
            >
              {{ t.remove }}
            </button>
            <button
              v-if="canReplace(file)"
              type="button"
              class="button plain unprinted"
              :aria-label="t.replaceFile(index + 1)"
              @click="openForm('correct_result', file)"
            >
              {{ t.replace }}
            </button>
            <template v-if="file.media_id === view?.released_picture">
              <span class="soft">{{ t.released }}</span>
              <button
                v-if="isAllowed('withdraw_picture')"
                type="button"
                class="button plain unprinted"
                @click="openForm('withdraw_picture', file)"
              >
                {{ t.takeBack }}
              </button>
            </template>
            <button
              v-else-if="canPublish(file)"
              type="button"
              class="button plain unprinted"
              :aria-label="t.releaseFile(t.picture(group.label, index + 1))"
              @click="openForm('release_picture', file)"
            >
              {{ t.release }}
            </button>
          </div>
        </li>
      </ul>
    </figure>
    <SummaryForm v-if="view && hasRecording" :view="view" @done="emit('done')" />
  </div>
  <p v-if="expiredCount" class="soft">{{ t.filesExpired(expiredCount) }}</p>
  <p v-if="lostCount" class="soft">{{ t.filesLost(lostCount) }}</p>
  <BarForm v-if="selection && isAllowed(selection.step)" :key="selection.step + selection.media_id">
    <p v-if="emptiesReport" role="alert">{{ t.emptiesReport }}</p>
    <ActionForm :view="formSubject" :step="selection.step" @done="onDone" @cancel="selection = null" />
  </BarForm>
</template>

<style scoped>
.pictures,
ul {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2);
}
.summary {
  flex: 1 1 16rem;
  min-width: 0;
}
figure {
  max-width: 100%;
  margin: 0;
}
li {
  display: grid;
  align-content: start;
  width: var(--picture-width, 9rem);
}
li.sound {
  width: 18rem;
  max-width: 100%;
}
video,
.document {
  width: 100%;
  height: calc(var(--picture-width, 9rem) * 0.75);
  border-radius: var(--round);
  background: var(--sunk);
  object-fit: cover;
}
.document {
  display: grid;
  place-items: center;
}
.file-actions {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  justify-content: center;
}
/* A finger that misses the player must not hit the button that deletes the recording. */
.sound > .file-actions {
  justify-content: flex-end;
  margin-top: var(--gap-4);
}
.file-actions > .button {
  padding: 0 var(--gap-2);
}
:root[data-room='desk'] .file-actions > .button {
  min-height: 1.75rem;
  font-size: var(--size-s);
  font-weight: 400;
}
.chosen > :first-child {
  outline: 3px solid var(--seal);
}
</style>
