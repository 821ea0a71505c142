<script setup lang="ts">
import { computed, defineAsyncComponent, ref, watch } from 'vue'
import { useQuery } from '../../api/query'
import { url } from '../../api/routes'
import { t } from '../../case/outcome/words'
import { hasRole } from '../../session/session'
import { formatDateTime } from '../../time/format'
import { useChosenRow } from '../chosenRow'

/** The callers of the incident `main` who have not said whether it is fixed. */
const props = defineProps<{ main: string }>()

const Sheet = defineAsyncComponent(() => import('../../ui/Sheet.vue'))
const CallBackForm = defineAsyncComponent(() => import('./CallBackForm.vue'))

const PAGE = 20
const offset = ref(0)
const mayCall = hasRole('dispatcher') || hasRole('hotline') || hasRole('clerk')
const address = () => url('/call-backs', { offset: offset.value, main: props.main })
const query = mayCall ? useQuery(address, { canWait: true }) : undefined
const data = computed(() => query?.data.value)
watch(data, page => {
  if (page && !page.total) offset.value = 0
})
const selected = useChosenRow(() => data.value?.items, 'number')
const notice = ref('')

function onDone(fixed: boolean | null) {
  if (selected.value) notice.value = (fixed === false ? t.separated : t.recorded)(selected.value.number)
  selected.value = undefined
}
</script>

<template>
  <div v-if="data?.total || notice || selected" class="call-backs unprinted">
    <details v-if="data?.total" class="fold" open>
      <summary>{{ t.callBacks(data.total) }}</summary>
      <ul>
        <li v-for="caller in data.items" :key="caller.case_id">
          <button type="button" class="button plain" @click="selected = caller">
            {{ [caller.address, caller.excerpt || caller.number].filter(Boolean).join(' · ') }}
          </button>
          <p v-if="!caller.has_caller" class="soft">{{ t.atDoor }}</p>
          <p v-for="at in caller.attempts.slice(-1)" :key="at" class="soft">
            {{ t.tried(caller.attempts.length, formatDateTime(at)) }}
          </p>
        </li>
      </ul>
      <button v-if="offset" type="button" class="button plain" @click="offset -= PAGE">{{ t.previous }}</button>
      <button v-if="offset + PAGE < data.total" type="button" class="button plain" @click="offset += PAGE">
        {{ t.next }}
      </button>
    </details>
    <p role="status">{{ notice }}</p>
    <Sheet
      v-if="selected"
      :model-value="true"
      :title="selected.address || selected.number"
      @update:model-value="selected = undefined"
    >
      <CallBackForm :caller="selected" @done="onDone" />
    </Sheet>
  </div>
</template>

<style scoped>
.call-backs {
  width: 100%;
}
ul {
  max-height: 50vh;
  margin: 0;
  padding: 0;
  overflow-y: auto;
  list-style: none;
}
li .button {
  padding-inline: 0;
  font-weight: 400;
  text-align: left;
  white-space: normal;
}
</style>
