<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { describeState, joinParts, updateTitle, useUpdates } from '../../care/updates/updates'
import { t } from '../../care/updates/words'
import { wideScreen } from '../../router/router'
import { formatDateTime } from '../../time/format'
import { useKeys } from '../../ui/keys'
import Listing from '../../ui/Listing.vue'
import { localized } from '../../words/words'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import UpdatePane from './UpdatePane.vue'

// 居民变动: what grid workers have handed in, oldest first.

const query = useUpdates()
const updates = computed(() => query.data.value?.items ?? [])
const chosenId = ref('')
const chosen = computed(() => updates.value.find(each => each.update_id === chosenId.value))
const notice = ref('')
const rows = computed(() =>
  updates.value.map(each => ({
    key: each.update_id,
    name: updateTitle(each.details),
    hint: joinParts(localized(each.address), formatDateTime(each.submitted_at)),
    state: describeState(each),
    waits: each.state === 'waiting',
  })),
)

const chooseRow = (index: number) => (chosenId.value = updates.value[index]?.update_id ?? chosenId.value)
const chosenIndex = () => updates.value.findIndex(each => each === chosen.value)
watch(updates, () => {
  if (!chosenId.value && wideScreen.matches) chooseRow(0)
})
useKeys([{ keys: ['j', 'k'], name: () => t.next, handler: key => chooseRow(chosenIndex() + (key === 'j' ? 1 : -1)) }])

async function onSettled(message: string) {
  const index = chosenIndex()
  await query.refresh()
  chooseRow(updates.value[index]?.state === 'waiting' ? index : 0)
  notice.value = message
}
</script>

<template>
  <Panes :title="t.title" :chosen="!!chosen" @back="chosenId = ''">
    <template #list>
      <div class="tools">
        <h2>{{ t.title }}</h2>
        <p class="soft" role="status">{{ notice }}</p>
      </div>
      <div class="rows">
        <Listing :query="query" :empty="!rows.length" :empty-text="t.none">
          <Rows :rows="rows" :chosen="chosenId" @choose="chosenId = $event" />
        </Listing>
      </div>
    </template>
    <UpdatePane v-if="chosen" :key="chosen.update_id + chosen.state" :update="chosen" @settled="onSettled" />
  </Panes>
</template>

<style scoped>
.rows {
  overflow: auto;
}
</style>
