<script setup lang="ts">
import { Plus } from '@lucide/vue'
import { computed, shallowRef } from 'vue'
import { useQuery } from '../../api/query'
import type { CanvassSummary } from '../../api/types'
import { formatProgress, formatTerms } from '../../care/canvass/labels'
import { t as shared } from '../../care/canvass/words'
import { useChoice } from '../../router/choice'
import Listing from '../../ui/Listing.vue'
import Panes from '../Panes.vue'
import Rows from '../Rows.vue'
import CanvassForm from './CanvassForm.vue'
import CanvassResults from './CanvassResults.vue'
import { t } from './words'

// 排查: the service centre starts canvasses and follows them.

const NEW = 'new'

const query = useQuery(() => '/canvasses')
const { chosen, choose } = useChoice()
const rows = computed(() =>
  (query.data.value?.items ?? []).map(each => ({
    key: each.canvass_id,
    name: each.title,
    hint: formatTerms(each),
    state: each.is_ended ? t.ended : formatProgress(each),
    waits: each.is_overdue,
  })),
)
const shown = computed(() => chosen.value || (rows.value[0]?.key ?? ''))
const template = shallowRef<CanvassSummary | null>(null)

function openForm(like: CanvassSummary | null) {
  template.value = like
  choose(NEW)
}

function onStarted(canvassId: string) {
  choose(canvassId)
  void query.refresh()
}
</script>

<template>
  <Panes :title="shared.title" :chosen="!!chosen" @back="choose('')">
    <template #tools>
      <button type="button" class="button" @click="openForm(null)">
        <Plus />
        {{ t.start }}
      </button>
    </template>
    <template #list>
      <Listing :query="query" :empty="!rows.length" :empty-text="t.none">
        <Rows :rows="rows" :chosen="shown" @choose="choose" />
      </Listing>
    </template>

    <CanvassForm v-if="shown === NEW" :like="template" @started="onStarted" />
    <CanvassResults v-else-if="shown" :key="shown" :canvass-id="shown" @changed="query.refresh" @repeat="openForm" />
  </Panes>
</template>
