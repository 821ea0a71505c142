<script setup lang="ts">
import { defineAsyncComponent } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { CaseReceipt } from '../../api/types'
import { t } from '../../case/confidential/words'
import { ActionForm } from '../../steps/lazyForm'
import { withInitialValues } from '../../steps/redaction'
import { t as stepWords } from '../../steps/words'
import Listing from '../../ui/Listing.vue'

/** Shows a confidential report above the form for its redacted version. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ done: [receipt: CaseReceipt] }>()
const Recordings = defineAsyncComponent(() => import('../../case/voice/Recordings.vue'))
const caseQuery = useQuery(() => url('/cases/{case_id}', { case_id: props.id }))
const view = caseQuery.data
</script>

<template>
  <Listing :query="caseQuery" :empty="false" empty-text="">
    <div v-if="view" class="redact stack">
      <blockquote>
        <p
          v-for="each in [view.text, view.answer, ...(view.additions ?? []).map(({ text }) => text)].filter(Boolean)"
          :key="each!"
        >
          {{ each }}
        </p>
        <p v-if="view.address" class="soft">{{ view.address }}</p>
      </blockquote>
      <Recordings v-if="view.evidence.some(({ kind }) => kind === 'sound')" :id="id" />
      <p class="soft">{{ stepWords.outcomes.redact }}</p>
      <ActionForm
        :key="view.redaction?.text ?? ''"
        :view="withInitialValues(view, 'redact')"
        step="redact"
        is-fixed
        :submit-label="t.save"
        @done="emit('done', $event as CaseReceipt)"
      />
    </div>
  </Listing>
</template>

<style scoped>
blockquote {
  max-height: 30vh;
  margin: 0;
  padding-left: var(--gap-3);
  overflow: auto;
  border-left: 3px solid var(--line);
  overflow-wrap: anywhere;
  white-space: pre-wrap;
}
</style>
