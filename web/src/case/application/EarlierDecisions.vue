<script setup lang="ts">
import { computed } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import type { ApplicationSummary } from '../../api/types'
import { formatFullDate } from '../../time/format'
import { t as shared } from '../proceedings/words'
import SameApplication from './SameApplication.vue'
import { t } from './sending/words'
import { describeState, findSame } from './status'

/** For the window: an applicant's other applications, and how each was decided. */
const props = defineProps<{ applicant: string; except?: string; service?: string | undefined }>()

const { data } = useQuery(() => url('/applications', { applicant: props.applicant }))
const items = computed(() => data.value?.items.filter(({ case_id }) => case_id !== props.except))
const same = computed(() => (props.service ? findSame(items.value ?? [], props.service) : undefined))
const describe = (each: ApplicationSummary): string =>
  each.finding ? `${shared.findings[each.finding]} ${formatFullDate(each.decided_on!)}` : describeState(each)
</script>

<template>
  <section v-if="items" class="unprinted" :aria-label="t.earlier">
    <SameApplication v-if="same" :same="same" />
    <strong>{{ t.earlier }}</strong>
    <p v-if="!items.length" class="soft">{{ t.noEarlier }}</p>
    <ul v-else>
      <li v-for="each in items" :key="each.case_id">
        <template v-if="each.elsewhere">{{ t.elsewhere(each.name!) }}</template>
        <a v-else :href="`/cases/${each.case_id}`">{{ each.name }}</a>
        · {{ describe(each) }}
      </li>
    </ul>
  </section>
</template>
